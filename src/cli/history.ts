/**
 * Formats finished messages and message logs for `millrace peek` and `millrace why`, and defines the subcommand
 * `rerun`.
 */
import type { Command } from 'commander'
import { shellWord } from '../contract/text/safe-text.ts'
import { ago } from '../diagnosis/words.ts'
import type { FinishedFilter, FinishedMessage, LogLine, Queue } from '../index.ts'
import { queueVerb } from './arguments.ts'
import { cut, jsonOf, type OutputOptions, print, printListing } from './output.ts'
import { type OpenedQueue, onQueue } from './store.ts'
import { wholeNumber } from './values.ts'

const HEAD = ['NUMBER', 'ID', 'STATE', 'ATTEMPTS', 'ENDED', 'KEY', 'PAYLOAD', 'RESULT']

type Finished = Omit<FinishedMessage<unknown>, 'bytes'>

interface FinishedOptions extends OutputOptions {
  readonly key?: string
  readonly search?: string
  readonly limit: number
}

export function peekFinished(opened: OpenedQueue, options: FinishedOptions): Promise<void> {
  checkHistory(opened)
  const { key, search: text, limit } = options
  return printListing(finishedIn(opened.queue, { key, text, limit }), options, {
    head: HEAD,
    rowOf,
    none: 'No finished messages.',
  })
}

export async function* finishedIn(
  queue: Queue,
  filter: Omit<FinishedFilter, 'state'>,
): AsyncGenerator<Finished, undefined> {
  for await (const { bytes: _, ...message } of queue.peek({ state: 'finished', ...filter })) yield message
}

function rowOf(message: Finished): (string | number)[] {
  const { number, id, state, attempts, endedAt, key, payload } = message
  return [
    number,
    shellWord(id),
    state,
    attempts,
    ago(endedAt),
    key ? shellWord(key) : '',
    cut(jsonOf(payload)),
    cut(resultOf(message)),
  ]
}

function resultOf({ result, resultError }: Finished): string {
  if (resultError !== undefined) return `not stored: ${resultError}`
  return result === undefined ? '' : jsonOf(result)
}

/** Returns the detail lines of a finished message. The caller must escape them with `printable`. */
export function linesOfFinished(message: Finished): string[] {
  const { key, headers, payload, attempts, errors, enqueuedAt, claimedAt, consumer, endedAt } = message
  const facts = {
    Key: key && shellWord(key),
    Headers: Object.keys(headers).length > 0 && jsonOf(headers),
    Payload: jsonOf(payload),
    Result: resultOf(message),
    Enqueued: dateOf(enqueuedAt),
    Started: claimedAt !== undefined && `${dateOf(claimedAt)} by ${consumer}, attempt ${attempts}`,
    Ended: dateOf(endedAt),
  }
  const lines = Object.entries(facts).flatMap(([name, value]) => (value ? [`${name}: ${value}`] : []))
  return [...lines, ...block('Errors, oldest first:', errors), ...linesOfLog(message.log)]
}

export function linesOfLog(log: readonly LogLine[] = []): string[] {
  return block(
    'Log:',
    log.map(({ at, attempt, text }) => `${dateOf(at)}  attempt ${attempt}  ${text}`),
  )
}

function block(title: string, lines: readonly string[]): string[] {
  return lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : []
}

function dateOf(at: number): string {
  return new Date(at).toISOString()
}

export function addRerun(program: Command): void {
  queueVerb(program, 'rerun', 'enqueue a copy of a finished message')
    .argument('<id>')
    .option('--number <number>', 'the NUMBER from peek, if several messages had this id', wholeNumber(1))
    .action((url, name, id, options) => onQueue(url, name, (opened) => rerun(opened, id, options)))
}

async function rerun(
  opened: OpenedQueue,
  id: string,
  options: OutputOptions & { readonly number?: number },
): Promise<void> {
  checkHistory(opened)
  const { number } = options
  const copy = await opened.queue.rerun(id, { number })
  if (!copy) throw new Error(`the history has no message ${shellWord(id)}${number ? ` with the number ${number}` : ''}`)
  print(copy, options, () => `A copy of ${shellWord(id)} is enqueued as ${shellWord(copy.id)}.`)
}

/**
 * Throws if the queue's history is turned off, because an empty listing would suggest that nothing has finished. For a
 * backend without a history, the library throws its own error.
 */
function checkHistory({ backend, queue, settings }: OpenedQueue): void {
  if (backend.features.history && !settings.history)
    throw new Error(
      `${shellWord(queue.name)} keeps no finished messages. Enable the history with the subcommand configure: --history 7d`,
    )
}
