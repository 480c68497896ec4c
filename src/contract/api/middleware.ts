/**
 * Middleware: code of the application around enqueues and handlers.
 */

import type { ServerAddress } from '../driver/driver.ts'
import type { Delivery } from './delivery.ts'
import type { Enqueued, Entry } from './entry.ts'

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

/** One call of a handler. */
export interface HandlerRun {
  /** The store's name of the queue, such as `orders`, `@topic/news/mail` or `@workflow/order`. */
  readonly queue: string
  /** One delivery, or the members of a batch that come from this queue. */
  readonly deliveries: readonly Delivery<unknown>[]
  /** The name of the step, if the handler is the closure of a `run.do`. */
  readonly step?: string
  /** In `stageWork`, the name of the operator, such as `'mapPayload'`. */
  readonly stage?: string
  /** The option `name` of the stage or the handler. */
  readonly name?: string
}

/**
 * Wraps the enqueues and the handlers of a queue object. In a list, the first is the outermost. A topic applies its middleware
 * to its groups too.
 *
 * Call `next` once, and before your function ends. Any other call rejects with a `MiddlewareError`, and does nothing.
 *
 * Handlers, operators and `onFailure` inherit the async context of the call that started the worker. A workflow's function, a schedule's
 * enqueues, and Millrace's own calls to the store inherit none. A handler's `enterWith` does not reach later handlers.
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
   * Runs around each call that stores messages. It may change the headers of the entries, refuse by throwing, or only observe.
   * Pass all entries to `next`, in their order. Any other change, or a return without `next`, is a `MiddlewareError`. A retry
   * and a requeued dead letter do not count as an enqueue.
   *
   * `next` resolves when the store has the messages. The caller gets the store's response or the store's error, unless you throw.
   *
   * | the message comes from | the middleware of | if the middleware throws |
   * |---|---|---|
   * | `enqueue`, `publish`, `request`, `start`, `runNow` and their variants | the object that you call | The call rejects |
   * | `forward`, `toQueue`, `deadLetter({ to })` | the target queue | The message stays in its queue, as if the target were full |
   * | a push over HTTP | the object that the server has | A `PayloadError` gives status 400, and any other error 500 |
   * | a step or a child run | the target queue or workflow | The step fails |
   * | the slot of a schedule | the `Schedules`, and not the target | `onFailure` gets the error, and the worker retries |
   *
   * **Order.** While you await something before `next`, later writes through the same object wait, for 10 s at most. So if you
   * write through that object yourself, call `next` first. Only `workflow.start` lets later calls overtake it at once.
   *
   * **Transactions.** In `enqueueIn` and `enqueueWithin`, `next` resolves before the commit. `enqueueIn` is synchronous, so call
   * `next` before your first `await`. Otherwise `enqueueIn` stores nothing, and throws a `MiddlewareError`.
   *
   * **Acks.** A forward, a step and a slot are stored with an ack. There and in `enqueueWithin`, the status is always
   * `'enqueued'`, although the store still drops a duplicate. Once that ack is confirmed, an error that you throw only causes a
   * warning.
   */
  enqueue?(call: EnqueueCall, next: (entries: readonly Entry<unknown>[]) => Promise<Enqueued[]>): Promise<Enqueued[]>
  /**
   * Runs around each call of a handler, and so not in a `for await` loop or after `receive`. The handler runs in the async
   * context in which you call `next`, and `onFailure` runs outside that context.
   *
   * `next` settles when the handler has ended, also one that returns a stream. If the delivery's signal has aborted, `next`
   * starts no handler, and rejects with the signal's reason.
   *
   * | if the middleware | then |
   * |---|---|
   * | throws | The attempt fails, and the signal of a running handler aborts |
   * | catches the error of `next` | The message is acked, unless a stop or a cancel has aborted the handler |
   * | returns without calling `next` | The message is acked. It is a `MiddlewareError` for a part of a message, and if you return a function, as in `(_, next) => next` |
   * | does not await `next` | The handler's end decides |
   * | returns a value other than `undefined` | That value replaces the handler's result |
   * | hangs | `timeoutMs`, `maxLeaseMs` and `graceMs` apply, as for a handler |
   *
   * In a `Workflow` it runs around each attempt of a closure, with `step`. It also runs around the function, each time that a
   * worker picks up the run. If it throws there or skips `next`, the worker retries the run later. The one delivery has the
   * headers of the run, and no payload. Do not settle that delivery.
   */
  work?(run: HandlerRun, next: () => Promise<unknown>): Promise<unknown>
  /**
   * Runs around each call of a stage: a `mapPayload` with `concurrency`, a `mapBatch`, or a split until its last item. `work` does not
   * run there, because a `work` function may mistake the end of `next` for the end of the message. One function can serve as both.
   *
   * It can set an async context, observe, or fail the attempt by throwing. It cannot replace the result or the error of the stage. A
   * return without `next` is a `MiddlewareError`.
   */
  stageWork?(run: HandlerRun, next: () => Promise<unknown>): Promise<unknown>
}
