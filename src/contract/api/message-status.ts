import type { RetryOutlook } from '../settings/retries.ts'

/**
 * A message as `queue.get` shows it. A field is absent if the queue does not keep it. Times are epoch milliseconds
 * by the store's clock.
 */
export interface MessageStatus<T, R = unknown> {
  readonly id: string
  /**
   * The current state. A message is also `'ready'` while its queue is paused, `'delayed'` while it waits for a retry,
   * and `'dead'` after `deadLetter({ to })` has moved it to another queue.
   *
   * Only `queue.watch()` emits `'unknown'`, as its last status: the queue has purged or forgotten the message, or never
   * had it.
   */
  readonly state: 'ready' | 'delayed' | 'claimed' | 'done' | 'dead' | 'cancelled' | 'expired' | 'unknown'
  /**
   * Absent if the payload cannot be decoded. For a message that has finished, it is present only for a dead letter, or
   * if the queue has a `history`.
   */
  readonly payload?: T
  /**
   * The number of attempts so far, including one that is running or has succeeded. It is kept for as long as the
   * payload.
   */
  readonly attempts?: number
  /**
   * How many attempts are left, any deadline for them, and the setting that decides this. Absent once the message has
   * finished.
   */
  readonly retries?: RetryOutlook
  /** The last value of `delivery.progress()`, while the message is claimed. */
  readonly progress?: unknown
  /** The result of a done message. A worker stores it with `storeResult`, or if the queue has a `history`. */
  readonly result?: R
  /** Why the handler's result is missing: it could not be stored, or the worker does not set `storeResult`. */
  readonly resultError?: string
  /** Why the message is dead. For a waiting or claimed message, why its last attempt failed. */
  readonly reason?: string
  /**
   * The name of the queue to which `deadLetter({ to })` has moved a dead message. It is kept for as long as the
   * outcome. It may be absent if a version before 0.12.0 stored the outcome.
   */
  readonly movedTo?: string
  /** When the message was enqueued. The queue keeps this timestamp as long as the payload. */
  readonly enqueuedAt?: number
  /** When a delayed message becomes ready. */
  readonly dueAt?: number
  /**
   * When the current attempt began. For a message in the `history`, when its last attempt began.
   *
   * On Redis, `get` searches only 100 claimed messages. If the queue has more, this field may be absent for a message
   * without `progress`. `queue.explain()` always returns it for a claimed message.
   */
  readonly claimedAt?: number
  /** When the message was completed, dead-lettered or cancelled, or when it expired. */
  readonly endedAt?: number
  /** Present if `queue.cancel()` was called, and a consumer still holds the message. */
  readonly cancelRequested?: true
}
