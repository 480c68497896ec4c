/**
 * The public types of middleware: user functions that wrap each enqueue and each handler call, for example for tracing.
 * Users pass them in the `middleware` option of a queue.
 */

import type { ServerAddress } from '../driver/driver.ts'
import type { Delivery } from './delivery.ts'
import type { Enqueued, Entry } from './entry.ts'

/** Describes one enqueue operation to `Middleware.enqueue`. */
export interface EnqueueCall {
  /** The queue's name in the store, such as `orders`, `@topic/news` or `@workflow/order`. */
  readonly queue: string
  readonly entries: readonly Entry<unknown>[]
  /**
   * Whether the queue is ephemeral: a temporary queue that the store deletes when it is unused. If another process has
   * made the queue ephemeral, this field is `false` until this `Queue` object has read the stored settings, at its
   * first call.
   */
  readonly ephemeral: boolean
  /** The address of the backend's server. Absent for the memory and SQLite backends. */
  readonly server?: ServerAddress | undefined
  /**
   * The delivery whose processing causes this enqueue. It is present only if the new messages are stored together with
   * that delivery's ack or other settlement, as with `delivery.forward()`, a move to another queue, or a workflow step.
   */
  readonly cause?: Delivery<unknown> | undefined
}

/** Describes one handler call to `Middleware.work` and `Middleware.stageWork`. */
export interface HandlerRun {
  /** The queue's name in the store, such as `orders`, `@topic/news/mail` or `@workflow/order`. */
  readonly queue: string
  /** The one delivery that is being handled. For a batch, all its deliveries that come from this queue. */
  readonly deliveries: readonly Delivery<unknown>[]
  /** The name of the workflow step, if the handler is a `run.do` callback. */
  readonly step?: string
  /**
   * For a call of the `stageWork` middleware: the name of the operator whose function is called, such as
   * `'mapPayload'`.
   */
  readonly stage?: string
  /** The `name` option of the pipeline step whose function is called. */
  readonly name?: string
}

/**
 * Functions that wrap the enqueues and the handler calls of a `Queue` object. In a list of middleware, the first is the
 * outermost. A topic also applies its middleware to its groups.
 *
 * Call `next` exactly once, before your function returns or its promise settles. A second or late call rejects with a
 * `MiddlewareError`, and does nothing.
 *
 * Handlers, operators and `onFailure` inherit the async context (`AsyncLocalStorage`) of the call that started the
 * worker. A workflow's function, a schedule's enqueues, and Millrace's own calls to the store run in an empty context.
 * If a handler calls `enterWith`, later handlers are not affected.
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
   * Wraps each call that stores messages. It can change the headers of the entries, reject them by throwing, or only
   * observe. It does not run for a retry or a requeued dead letter.
   *
   * Pass all entries to `next`, in their original order. Changing anything but the headers, or returning without
   * calling `next`, causes a `MiddlewareError`. `next` resolves when the messages are stored. Unless you throw, the
   * caller receives the store's result or error.
   *
   * | the message comes from | whose middleware runs | if the middleware throws |
   * |---|---|---|
   * | `enqueue`, `publish`, `request`, `start`, `runNow` and their variants | the object that you call | The call rejects |
   * | `forward`, `toQueue`, `deadLetter({ to })` | the target queue | The message stays in its queue, as if the target were full |
   * | a push over HTTP | the object that was passed to the server | A `PayloadError` gives status 400, and any other error 500 |
   * | a workflow step or a child run | the target queue or workflow | The step fails |
   * | an occurrence of a schedule | the `Schedules` object, not the target | `onFailure` gets the error, and the worker retries |
   *
   * **Order.** While you await something before calling `next`, later writes through the same object wait, for at most
   * 10 s. So if your middleware writes through that object itself, call `next` first. Only `workflow.start` does not
   * hold up later calls.
   *
   * **Transactions.** In `enqueueIn` and `enqueueWithin`, `next` resolves before the commit. `enqueueIn` is
   * synchronous, so call `next` before your first `await`. Otherwise `enqueueIn` stores nothing, and throws a
   * `MiddlewareError`.
   *
   * **Enqueues that are part of an ack.** A forwarded message, a workflow step and a schedule's occurrence are stored
   * together with an ack. For these, and in `enqueueWithin`, `next` always reports `'enqueued'`, even for a duplicate
   * that the store then drops. If you throw after that ack is confirmed, Millrace only warns.
   */
  enqueue?(call: EnqueueCall, next: (entries: readonly Entry<unknown>[]) => Promise<Enqueued[]>): Promise<Enqueued[]>
  /**
   * Wraps each handler call. It does not run in a `for await` loop or after `receive()`, which have no handler. The
   * handler runs in the async context in which you call `next`. `onFailure` runs outside that context.
   *
   * `next` settles when the handler has finished. If the handler returns a stream, that is when the stream ends. If the
   * delivery's signal has already aborted, `next` does not call the handler, and rejects with the signal's reason.
   *
   * | if the middleware | then |
   * |---|---|
   * | throws | The attempt fails, and the signal of a running handler aborts |
   * | catches the error of `next` | The message is acked, unless a shutdown or a cancel has aborted the handler |
   * | returns without calling `next` | The message is acked. This is a `MiddlewareError` for a part of a split message, and if you return a function, as in `(_, next) => next` |
   * | does not await `next` | The handler's result or error settles the message |
   * | returns a value other than `undefined` | That value replaces the handler's result |
   * | hangs | `timeoutMs`, `maxLeaseMs` and `graceMs` apply, as for a handler |
   *
   * In a `Workflow`, it wraps each attempt of a `run.do` callback, with `step` set. It also wraps the workflow
   * function, each time that a worker picks up the run. If it throws there or skips `next`, the worker retries the run
   * later. The single delivery then has the run's headers and no payload, and you must not settle it.
   */
  work?(run: HandlerRun, next: () => Promise<unknown>): Promise<unknown>
  /**
   * Wraps each call of a stage: an operator that processes a message before the final handler, with its own
   * concurrency. The stages are `mapPayload` with `concurrency`, `mapBatch`, `flatMapPayload` and `mapParts`. For the
   * last two, a call lasts until your function has produced its last item. The `work` middleware does not run for
   * stages, because it may assume that the message is finished when `next` resolves. You can pass the same function as
   * `work` and as `stageWork`.
   *
   * The middleware can set an async context, observe the call, or fail the attempt by throwing. It cannot replace the
   * stage's result or error. Returning without calling `next` causes a `MiddlewareError`.
   */
  stageWork?(run: HandlerRun, next: () => Promise<unknown>): Promise<unknown>
}
