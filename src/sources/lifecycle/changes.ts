/**
 * Collects what one operation has changed in a queue, such as that a message has become ready. After the operation, the
 * backend uses this summary to wake waiting consumers, and callers that await a message's result.
 */

import { NEVER } from './message.ts'

/**
 * A summary of what one operation has changed. After the operation, the backend uses it to wake consumers, and code
 * that waits for a message's result.
 */
export interface Changes {
  /**
   * Whether waiting consumers should try to claim now, for example because the operation has made a message ready,
   * resumed the queue or changed its settings. A delay that elapses does not set this flag, because consumers have
   * timers for delays.
   */
  isReady: boolean
  /** The earliest `dueAt` that this operation has set. */
  dueAt: number
  /** Ids of claimed messages whose cancellation was requested, or whose claim was revoked by `queue.retry()`. */
  cancelled: string[]
  /** Ids of messages that ended or became dead letters. */
  ended: string[]
}

export function noChanges(): Changes {
  return { isReady: false, dueAt: NEVER, cancelled: [], ended: [] }
}

export function hasChanges({ isReady, dueAt, cancelled, ended }: Changes): boolean {
  return isReady || dueAt !== NEVER || cancelled.length > 0 || ended.length > 0
}
