/**
 * Helpers for a dead letter that `deadLetter({ to })` has moved to another queue, where it is stored as a new message.
 * They let the dashboard show it with the id, the error and the attempts that it had in its original queue.
 */
import type { Message, Routing } from '../../http/dashboard/answers.ts'
import { queueTitle, quoted } from './names.ts'

const LIST = new Intl.ListFormat('en-GB')

export const UNREAD_HOLDERS = 'The dead letters that were routed to other queues have not all been read yet.'

/**
 * Returns the id to display. For a dead letter that `deadLetter({ to })` has moved to another queue, that is the id
 * that it had in its original queue.
 */
export function nameOfMessage({ id, origin }: { id: string; origin?: Message['origin'] }): string {
  return (origin?.id ?? id) + (origin?.part === undefined ? '' : `, part ${origin.part}`)
}

/**
 * Shows a dead letter that `deadLetter({ to })` has moved to another queue with the state "dead". Technically it is a
 * ready message in that queue, but "Ready, attempt 1" would suggest that the job is about to run. Once a worker of that
 * queue has claimed it or failed on it, its real state is shown.
 */
export function asShown(message: Message): Message {
  const { origin, state, errors, enqueuedAt } = message
  if (!origin || state !== 'ready' || errors.length > 0) return message
  return { ...message, state: 'dead', attempt: origin.attempts, errors: [origin.reason], deadAt: enqueuedAt }
}

/** Counts a queue's dead letters, including those that `deadLetter({ to })` has moved to other queues. */
export function deadOf({ stats, routed = [], isRoutingCut }: Routing & { stats: { dead: number } }): {
  value: number
  isCut: boolean
} {
  return {
    value: routed.reduce((sum, { count }) => sum + count, stats.dead),
    isCut: isRoutingCut || routed.some(({ isCut }) => isCut),
  }
}

/** Formats queue names as a list: `“orders” and “mails”`. */
export function listOfQueues(queues: readonly string[]): string {
  return LIST.format(queues.map((queue) => quoted(queueTitle(queue))))
}

/** Returns a sentence that says which queues' dead letters an action does not touch, or `''` if there are none. */
export function describeStaying(holders: readonly string[] = []): string {
  return holders.length > 0 ? `The dead letters in ${listOfQueues(holders)} stay.` : ''
}
