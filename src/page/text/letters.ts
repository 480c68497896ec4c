/** Lets a routed letter read like any other dead letter: with the id, the error and the attempts of its first queue. */
import type { Message, Routing } from '../../http/dashboard/answers.ts'
import { queueTitle, quoted } from './names.ts'

const LIST = new Intl.ListFormat('en-GB')

export const UNREAD_HOLDERS = 'The dead letters that were routed to other queues have not all been read yet.'

/** Returns the id that the user knows. */
export function nameOfMessage({ id, origin }: { id: string; origin?: Message['origin'] }): string {
  return (origin?.id ?? id) + (origin?.part === undefined ? '' : `, part ${origin.part}`)
}

/**
 * A routed letter is ready in the queue that holds it, but "Ready, attempt 1" would read as if its job could run. Once a
 * worker of that queue has the letter, or has failed on it, the state and the attempts there are the news.
 */
export function asShown(message: Message): Message {
  const { origin, state, errors, enqueuedAt } = message
  if (!origin || state !== 'ready' || errors.length > 0) return message
  return { ...message, state: 'dead', attempt: origin.attempts, errors: [origin.reason], deadAt: enqueuedAt }
}

/** Counts the dead letters of a queue, wherever they lie. */
export function deadOf({ stats, routed = [], isRoutingCut }: Routing & { stats: { dead: number } }): {
  value: number
  isCut: boolean
} {
  return {
    value: routed.reduce((sum, { count }) => sum + count, stats.dead),
    isCut: isRoutingCut || routed.some(({ isCut }) => isCut),
  }
}

/** `“orders” and “mails”` */
export function listOfQueues(queues: readonly string[]): string {
  return LIST.format(queues.map((queue) => quoted(queueTitle(queue))))
}

/** For a change that leaves the letters in other queues alone. Returns `''` if there are none. */
export function describeStaying(holders: readonly string[] = []): string {
  return holders.length > 0 ? `The dead letters in ${listOfQueues(holders)} stay.` : ''
}
