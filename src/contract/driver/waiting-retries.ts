/**
 * Defines which messages count as waiting for a retry, and the types with which drivers list, count and change them.
 * The backends, `queue.retries` and the dashboard share this definition.
 */
import { isCrash } from '../reserved/reasons.ts'
import type { Page, QueueStats } from './listings.ts'

/**
 * The states in which a message can wait for a retry. Listings read them in this order, so that they do not miss a
 * message that becomes ready meanwhile.
 */
export const RETRY_STATES = ['delayed', 'ready'] as const
export type RetryState = (typeof RETRY_STATES)[number]

interface Tried {
  readonly state: string
  readonly attempt: number
  readonly lastError?: string | undefined
  /**
   * If someone has made the message ready early, skipping its backoff delay: the number of the attempt for which that
   * happened.
   */
  readonly promotedAttempt?: number | undefined
}

/**
 * Whether a message has failed, and waits for its next attempt. A message still counts as waiting after its backoff is
 * over, until it runs again. Two kinds of ready message do not count: a message that a person has made ready early, and
 * a message whose worker has crashed, because its handler reported no failure.
 */
export function waitsForRetry({ state, attempt, lastError, promotedAttempt }: Tried): boolean {
  if (attempt === 1) return false
  if (state !== 'ready') return state === 'delayed'
  return promotedAttempt !== attempt && !isCrash(lastError)
}

/**
 * Whether a queue with these stats can have any message that waits for a retry. If not, a poll need not query the
 * store.
 */
export function mayHaveRetries({ delayed, ready, failedTotal = 0 }: QueueStats): boolean {
  return delayed > 0 || (ready > 0 && failedTotal > 0)
}

export interface RetryPage extends Pick<Page, 'after' | 'limit' | 'withoutPayloads'> {
  readonly state: RetryState
  /** The caller will read only a few pages, so the driver may omit retries that only a long scan would find. */
  readonly isSample?: boolean
}

/**
 * Identifies one particular retry of a message, as a listing returned it. If the message fails again, its `dueAt` and
 * `attempt` change, so it no longer matches.
 */
export interface SeenRetry {
  readonly id: string
  readonly dueAt: number
  /**
   * The message's attempt number in the listing. With this field, the retry still matches after its backoff has ended
   * and it has become ready. Without the field, the retry matches only while it is delayed.
   */
  readonly attempt?: number
}

/** What `QueueDriver.endRetries` does with a waiting retry: make it ready now, or turn it into a dead letter. */
export type RetryEnd = 'ready' | 'dead'

/** How many messages wait for a retry. */
export interface RetryCount {
  readonly count: number
  /** Whether the store stopped counting at its limit, so that the real number may be higher. */
  readonly isPartial: boolean
}

/**
 * SQLite and PostgreSQL count at most this many waiting retries. Redis counts at most this many due retries.
 * @limit A queue
 */
export const MAX_COUNTED_RETRIES = 10_000
/**
 * How many delayed or ready messages one request scans for retries, in a store that has no index of retries, such as
 * etcd.
 * @limit A queue
 */
export const MAX_SEARCHED_FOR_RETRIES = 500

/**
 * Builds a `RetryCount` from the number of retries that a store has found. The store counts up to
 * `MAX_COUNTED_RETRIES + 1`. If it finds that one extra retry, the real number is above the limit, so the count is
 * marked as partial.
 */
export function boundedCount(found: number): RetryCount {
  return { count: Math.min(found, MAX_COUNTED_RETRIES), isPartial: found > MAX_COUNTED_RETRIES }
}
