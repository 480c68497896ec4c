import type { RetryOutlook } from '../settings/retries.ts'

/**
 * A message as `queue.get` shows it. A field is absent if the queue does not keep it. Times are epoch milliseconds
 * by the store's clock.
 */
export interface MessageStatus<T, R = unknown> {
  readonly id: string
  /**
   * The current state. A message stays `'ready'` while its queue is paused. It is `'delayed'` while it waits for a
   * retry. It also counts as `'dead'` after `deadLetter({ to })` has moved it to another queue.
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
   * The number of attempts so far, including an attempt that is running or has succeeded. For a finished message, the
   * field is present only if the message is a dead letter, or if the queue has a `history`.
   */
  readonly attempts?: number
  /**
   * How many attempts are left, any deadline for them, and the setting that decides this. Absent once the message has
   * finished, or `queue.cancel()` was called for it.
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
   * If `deadLetter({ to })` has moved this dead letter to another queue: the name of that queue. The field is available
   * for as long as the queue remembers the message (see `retention`). It may be absent if a version before 0.12.0 moved
   * the message.
   */
  readonly movedTo?: string
  /**
   * When the message was enqueued. For a finished message, the field is present only if the message is a dead letter,
   * or if the queue has a `history`.
   */
  readonly enqueuedAt?: number
  /** When a delayed message becomes ready. */
  readonly dueAt?: number
  /**
   * When the current attempt began. For a message in the `history`, when its last attempt began.
   *
   * On Redis, the field may be absent if the queue has more than 100 claimed messages, and this message has reported no
   * `progress`. `queue.explain()` always returns `claimedAt` for a claimed message.
   */
  readonly claimedAt?: number
  /** When the message was completed, dead-lettered or cancelled, or when it expired. */
  readonly endedAt?: number
  /** Present if `queue.cancel()` was called, and a consumer still holds the message. */
  readonly cancelRequested?: true
}
