import type { RetryOutlook } from '../settings/retries.ts'

/**
 * A message as `queue.get` shows it. A field is absent if the queue does not keep it. Times are epoch milliseconds
 * by the store's clock.
 */
export interface MessageStatus<T, R = unknown> {
  readonly id: string
  /**
   * A message is also `'ready'` during a pause, `'delayed'` before a retry, and `'dead'` after `deadLetter({ to })` has moved it.
   * Only a watcher gets `'unknown'`, as its last status: the queue has purged or forgotten the message, or has never had it.
   */
  readonly state: 'ready' | 'delayed' | 'claimed' | 'done' | 'dead' | 'cancelled' | 'expired' | 'unknown'
  /** Absent if the bytes do not decode. After the end of a message, only its dead letter or the `history` has the payload. */
  readonly payload?: T
  /** The failed attempts, and the one that is under way or has succeeded. The queue keeps this number as long as the payload. */
  readonly attempts?: number
  /** Until the message has ended: how many attempts are left, or until when, and which rule decides that. */
  readonly retries?: RetryOutlook
  /** The last value of `delivery.progress()`, while the message is claimed. */
  readonly progress?: unknown
  /** The result of a done message. A worker stores it with `storeResult`, or if the queue has a `history`. */
  readonly result?: R
  /** Why the handler's result is missing: it could not be stored, or the worker lacks `storeResult`. */
  readonly resultError?: string
  /** Why the message is dead. For a message that has not ended, why its last attempt failed. */
  readonly reason?: string
  /**
   * The name of the queue to which `deadLetter({ to })` has moved a dead message. The queue keeps the name as long as
   * the outcome. An outcome that a version before 0.12.0 has stored may lack the name.
   */
  readonly movedTo?: string
  /** When the message was enqueued. The queue keeps this timestamp as long as the payload. */
  readonly enqueuedAt?: number
  /** When a delayed message becomes ready. */
  readonly dueAt?: number
  /**
   * When the present attempt began, or the last attempt of a message in the `history`. Redis searches only 100 claims.
   * In a queue with more claims, a message without `progress` may lack this field, but `queue.explain` gives it.
   */
  readonly claimedAt?: number
  /** When the message was completed, dead-lettered or cancelled, or when it expired. */
  readonly endedAt?: number
  /** `queue.cancel()` was called, and the claim has not ended yet. */
  readonly cancelRequested?: true
}
