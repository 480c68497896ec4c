/**
 * The `Task` class: a `Queue` that also has a type for its handler's result. Workflows use tasks as the targets of
 * `run.step` and `run.map`, so that the results of those steps are typed.
 */

import type { Delivery } from '../contract/api/delivery.ts'
import type { Flow } from '../contract/api/flow.ts'
import type { MessageStatus } from '../contract/api/message-status.ts'
import type { Input, Outcome, ReceiveOptions, RequestOptions } from '../contract/api/queue.ts'
import type { Failure, FailureOf, SinkSummary } from '../contract/monitoring/events.ts'
import { checkOptions } from '../contract/validation/check-options.ts'
import { checkNoOptions } from '../contract/validation/refuse-options.ts'
import { Queue } from '../queue.ts'
import { type ConsumeOptions, consumeOptions } from '../sinks/consume.ts'
import { type QueueWorkerOptions, queueWorkerOptions } from '../sinks/run-worker.ts'

/** An `Outcome` whose result has a type. If the result could not be stored, `resultError` says why, and `result` is absent. */
export type TaskOutcome<O> =
  | { readonly state: 'done'; readonly result: O; readonly resultError?: string }
  | Exclude<Outcome, { readonly state: 'done' }>

/**
 * A handler that returns the task's result. With `resumable: true`, it may also be an async generator that yields
 * cursors and returns the result.
 */
type TaskHandler<I, O, Resumable extends boolean> = (
  delivery: Delivery<I>,
) => O | PromiseLike<O> | (Resumable extends true ? AsyncGenerator<unknown, O> : never)

/**
 * A `Queue` with payloads of type `I`, whose handler returns a result of type `O`. Workflow steps, `request()` and
 * `outcome()` then give you a typed result.
 *
 * @example
 * ```ts
 * const charge = new Task<Order, string>('charge', { backend })
 * await charge.runWorker(({ payload, signal }) => pay(payload, signal), { concurrency: 8, afterAbort: 'keep' })
 * ```
 */
export class Task<I = unknown, O = unknown, In = never> extends Queue<I, In> {
  /** Lets TypeScript infer the task's result type. This property does not exist at runtime. */
  declare readonly output?: O

  /** Like `queue.work()`, but `storeResult` defaults to `true`. */
  override async work<Resumable extends boolean = false, F extends Failure = FailureOf<I>>(
    handler: TaskHandler<I, O, Resumable>,
    options: ConsumeOptions<F> & { readonly resumable?: Resumable } = {},
  ): Promise<SinkSummary> {
    const checked = checkOptions<ConsumeOptions>(options, 'work', consumeOptions)
    return super.work(handler, { ...checked, storeResult: checked.storeResult ?? true })
  }

  /** Like `queue.runWorker()`, but `storeResult` defaults to `true`. */
  override async runWorker<Resumable extends boolean = false, F extends Failure = FailureOf<I>>(
    handler: TaskHandler<I, O, Resumable>,
    options: QueueWorkerOptions<F> & { readonly resumable?: Resumable } = {},
  ): Promise<SinkSummary> {
    const checked = checkOptions<QueueWorkerOptions>(options, 'runWorker', queueWorkerOptions)
    return super.runWorker(handler, { ...checked, storeResult: checked.storeResult ?? true })
  }

  override request(payload: Input<I, In>, options?: RequestOptions): Promise<O>
  override request<R>(payload: Input<I, In>, options?: RequestOptions): Promise<R>
  override request(payload: Input<I, In>, options?: RequestOptions): Promise<unknown> {
    return super.request(payload, options)
  }

  override get(id: string): Promise<MessageStatus<I, O> | undefined>
  override async get(id: string, options?: unknown): Promise<MessageStatus<I, O> | undefined> {
    checkNoOptions(options, 'get')
    return super.get(id) as Promise<MessageStatus<I, O> | undefined>
  }

  override watch(id: string, options?: { readonly signal?: AbortSignal }): Flow<MessageStatus<I, O>> {
    return super.watch(id, options) as Flow<MessageStatus<I, O>>
  }

  override outcome(id: string, options?: ReceiveOptions): Promise<TaskOutcome<O>> {
    return super.outcome(id, options) as Promise<TaskOutcome<O>>
  }
}
