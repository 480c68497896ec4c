import type { Queue, QueuedMessage } from '../index.js'
import { age, type OutputOptions, print, table } from './output.js'

/** A table shows only the beginning of a long payload. */
const PAYLOAD_WIDTH = 60

export interface PeekOptions extends OutputOptions {
  readonly state?: 'ready' | 'delayed' | 'claimed' | 'dead'
  readonly limit: number
}

type Notes = Partial<
  Pick<QueuedMessage<unknown>, 'consumer' | 'claimedAt' | 'progress' | 'cancelRequested' | 'lastError'>
>

/** A message or a dead letter, as this verb shows it. */
interface Peeked extends Notes {
  readonly id: string
  readonly state: string
  readonly priority: number
  readonly attempt: number
  readonly enqueuedAt: number
  readonly key: string | undefined
  readonly payload: unknown
}

/** Prints the first messages of a queue, without claiming them. */
export async function peek(queue: Queue, { state, limit, ...output }: PeekOptions): Promise<void> {
  const found: Peeked[] = []
  const messages: AsyncIterable<Peeked> =
    state === 'dead' ? deadLetters(queue) : queue.peek({ limit, ...(state && { state }) })
  for await (const message of messages) {
    const { id, state, priority, attempt, enqueuedAt, key, payload } = message
    const { consumer, claimedAt, progress, cancelRequested, lastError } = message
    const notes = { consumer, claimedAt, progress, ...(cancelRequested && { cancelRequested }), lastError }
    found.push({ id, state, priority, attempt, enqueuedAt, key, payload, ...notes })
    if (found.length === limit) break
  }
  print(found, output, () => textOf(found, limit))
}

async function* deadLetters(queue: Queue): AsyncGenerator<Peeked> {
  for await (const letter of queue.deadLetters)
    yield { ...letter, state: 'dead', attempt: letter.attempts, lastError: letter.reason }
}

function textOf(found: readonly Peeked[], limit: number): string {
  if (found.length === 0) return 'No messages.'
  const rows = found.map(({ id, state, priority, attempt, enqueuedAt, key = '', payload, ...rest }) => {
    return [id, state, priority, attempt, age(enqueuedAt), key, cut(JSON.stringify(payload)), notesOf(rest)]
  })
  const shown = table(['ID', 'STATE', 'PRIORITY', 'ATTEMPT', 'AGE', 'KEY', 'PAYLOAD', ''], rows)
  return found.length < limit ? shown : `${shown}\n\nThere may be more than ${limit}: --limit shows them.`
}

function notesOf({ consumer, claimedAt, progress, cancelRequested, lastError }: Notes): string {
  const notes = [
    claimedAt !== undefined && `held by ${consumer} for ${age(claimedAt)}`,
    cancelRequested && 'cancel requested',
    progress !== undefined && `progress ${cut(JSON.stringify(progress))}`,
    lastError !== undefined && `last error: ${cut(lastError)}`,
  ]
  return notes.filter(Boolean).join(', ')
}

function cut(text: string): string {
  return text.length > PAYLOAD_WIDTH ? `${text.slice(0, PAYLOAD_WIDTH - 1)}…` : text
}
