/**
 * The messages that wait for a retry, as drivers list and change them.
 */
import { isCrash } from '../reserved/reasons.ts'
import type { Page, QueueStats } from './listings.ts'

/** A retry waits in one of these states. A listing has them in this order, so it misses none that becomes due meanwhile. */
export const RETRY_STATES = ['delayed', 'ready'] as const
export type RetryState = (typeof RETRY_STATES)[number]

interface Tried {
  readonly state: string
  readonly attempt: number
  readonly lastError?: string | undefined
  /** The attempt for which an operator has made the message ready. */
  readonly promotedAttempt?: number | undefined
}

/**
 * A retry is a message that has failed and waits, until it runs again or an operator steps in. So it stays one when its delay is over.
 * The victim of a crash is ready at once, and has not failed by itself.
 */
export function waitsForRetry({ state, attempt, lastError, promotedAttempt }: Tried): boolean {
  if (attempt === 1) return false
  if (state !== 'ready') return state === 'delayed'
  return promotedAttempt !== attempt && !isCrash(lastError)
}

/** Whether the counts of a queue allow a retry. If not, a poll need not ask the store. */
export function mayHaveRetries({ delayed, ready, failedTotal = 0 }: QueueStats): boolean {
  return delayed > 0 || (ready > 0 && failedTotal > 0)
}

export interface RetryPage extends Pick<Page, 'after' | 'limit' | 'withoutPayloads'> {
  readonly state: RetryState
  /** The caller reads only a few pages. So the driver may leave out the retries that only a long search would find. */
  readonly isSample?: boolean
}

/** A retry as a listing has shown it. If the message fails again, it gets another `dueAt` and another `attempt`. */
export interface SeenRetry {
  readonly id: string
  readonly dueAt: number
  /** Without it, this names the message only while it is delayed. */
  readonly attempt?: number
}

/** The state in which the wait for a retry ends. */
export type RetryEnd = 'ready' | 'dead'

/** How many messages wait for a retry. */
export interface RetryCount {
  readonly count: number
  /** The store has stopped counting at its bound, so there may be more. */
  readonly isPartial: boolean
}

/** SQLite and PostgreSQL count this many retries at most, and Redis this many that are due. @limit A queue */
export const MAX_COUNTED_RETRIES = 10_000
/** How many delayed or ready messages one request searches for retries in a store without their index, such as etcd. @limit A queue */
export const MAX_SEARCHED_FOR_RETRIES = 500

/** The count of an index that was read up to one entry past `MAX_COUNTED_RETRIES`. */
export function boundedCount(found: number): RetryCount {
  return { count: Math.min(found, MAX_COUNTED_RETRIES), isPartial: found > MAX_COUNTED_RETRIES }
}
