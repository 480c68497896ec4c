/**
 * A message on its way into a queue, and the store's answer.
 */
import type { EnqueueStatus } from './driver.js'

export interface EnqueueOptions {
  /**
   * Stores a message once, however often you enqueue it. Default: a new unique id.
   *
   * The queue answers `'duplicate'` while a message with this id is waiting, claimed or dead. After the message is done,
   * the queue recognises the id for `retention.outcomesMs` (an hour), unless more than `retention.maxOutcomes` (10 000)
   * messages have ended since. A message that was cancelled or purged, or has expired, frees its id at once.
   */
  readonly id?: string
  /**
   * Decides between this message and one that has its id. Default `'keep'`: the old one stays.
   *
   * - `'replace'`: the new message takes the place of one that still waits, with its own payload, delay and priority.
   * - `'again'`: it also takes the place of one that is done or dead. Beside a claimed one it waits until the claim has ended.
   *   So the last change is always handled, and never beside an earlier one.
   */
  readonly ifExists?: 'keep' | 'replace' | 'again'
  /** From 0 to 65 535. Lower numbers come first. Default 0. */
  readonly priority?: number
  /** Milliseconds until the message is ready. Default 0. With 0 or less it is ready at once. */
  readonly delayMs?: number
  /** A text such as a customer's number. Deliveries and listings carry it. `QueueOptions.perKey` gives each key its turn. */
  readonly key?: string
  /** Texts for your own use, such as a trace id. Deliveries and listings carry them. */
  readonly headers?: Readonly<Record<string, string>>
  /** As `QueueOptions.ttlMs`, for this message. Default: the queue's. */
  readonly ttlMs?: number
  /** Stops waiting for the answer: `enqueue` rejects with an `AbortError`. The message may be stored or not. */
  readonly signal?: AbortSignal
}

export interface Entry<T> extends EnqueueOptions {
  readonly payload: T
}

export interface Enqueued {
  readonly id: string
  readonly status: EnqueueStatus
}

/** A `Queue` that messages are forwarded to. */
export interface ForwardTarget<in T> {
  readonly name: string
  enqueue(payload: T, options?: EnqueueOptions): Promise<Enqueued>
}
