/**
 * Middleware: code of the application around enqueues and handlers.
 */
import type { Delivery } from './delivery.js'
import type { ServerAddress } from './driver.js'
import type { Enqueued, Entry } from './entry.js'

/** A call that stores messages. */
export interface EnqueueCall {
  /** The store's name of the queue, such as `orders`, `@topic/news` or `@workflow/order`. */
  readonly queue: string
  readonly entries: readonly Entry<unknown>[]
  /** Whether the queue is ephemeral. If only its stored settings say so, this is false until its first call has ended. */
  readonly ephemeral: boolean
  /** The server of the queue's backend. Memory and SQLite have none. */
  readonly server?: ServerAddress | undefined
  /** The delivery whose settlement stores the entries: at a `forward`, a move to another queue, or a step of a workflow. */
  readonly cause?: Delivery<unknown> | undefined
}

/** One run of a handler. */
export interface HandlerRun {
  /** The store's name of the queue, such as `orders`, `@topic/news/mail` or `@workflow/order`. */
  readonly queue: string
  /** One delivery, or the members of a batch that come from this queue. */
  readonly deliveries: readonly Delivery<unknown>[]
  /** The name of the step, if the handler is the closure of a `run.do`. */
  readonly step?: string
}

/**
 * Wraps the enqueues and the handlers of a queue object. In a list, the first is the outermost.
 *
 * Call `next` once, and before your function ends. Any other call rejects with a `MiddlewareError`, and does nothing.
 *
 * @example
 * ```ts
 * const withRequestId: Middleware = {
 *   enqueue: ({ entries }, next) =>
 *     next(entries.map((entry) => ({ ...entry, headers: { ...entry.headers, request: requestId.getStore() ?? '' } }))),
 *   work: ({ deliveries }, next) => requestId.run(deliveries[0]?.headers['request'] ?? '', next),
 * }
 * ```
 */
export interface Middleware {
  /**
   * Runs around each call that stores messages. It may change the headers of the entries, refuse by throwing, or only watch.
   *
   * `next` fulfils when the store has the messages. The caller gets the store's answer or the store's error, unless you throw.
   */
  enqueue?(call: EnqueueCall, next: (entries: readonly Entry<unknown>[]) => Promise<Enqueued[]>): Promise<Enqueued[]>
  /**
   * Runs around each run of a handler. The handler runs in the async context in which you call `next`.
   *
   * `next` settles when the handler has ended, also one that returns a stream. An error that you throw is the handler's failure.
   * If you return without calling `next`, or catch its error, the message is handled. A value that you return is its result.
   * But a function that you return without calling `next` fails the message with a `MiddlewareError`.
   */
  work?(run: HandlerRun, next: () => Promise<unknown>): Promise<unknown>
}
