import type { Observable } from 'rxjs'
import type { Delivery } from '../contract/delivery.js'
import type { SettledAs } from '../contract/events.js'
import type { Flow } from '../contract/flow.js'
import type { Concurrency, HandlerResult, MergeMapOptions, StepOptions } from '../contract/handler.js'
import { handlerOperator } from '../engine/lanes/handler-operator.js'

/** How one delivery ended. */
export interface Settled<T, R> {
  readonly outcome: SettledAs
  readonly delivery: Delivery<T>
  /** The handler's last value. Of a `resumable` generator, the value that it returns. */
  readonly value?: R
  /** Why the attempt failed. */
  readonly error?: unknown
}

/** With `resumable`, a generator yields cursors, and `value` is what the generator returns. */
export function mergeMapSettled<T, R, O extends MergeMapOptions & StepOptions & { readonly resumable: true }>(
  handler: (delivery: Delivery<T>, index: number) => AsyncGenerator<unknown, R> | Generator<unknown, R>,
  // A number of lanes that has the type `any` must not choose this overload.
  options: unknown extends O ? never : O,
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
/**
 * Runs a handler like `mergeMap`, but emits the outcome of each delivery once the backend has confirmed it.
 *
 * ```text
 * mergeMapSettled(save, { concurrency: 2 })
 *
 * queue    abc
 * save 1   a===c===
 * save 2   -b==#
 * output   ----ab--c
 * claim a  ^---! acked
 * claim b   ^---! requeued
 * claim c      ^---! acked
 * ```
 *
 * `b` fails, and is emitted too, with the outcome `'requeued'`.
 *
 * ```ts
 * pipe(orders.source(), mergeMapSettled((d) => charge(d.payload), { concurrency: 8 }))
 *   .subscribe(({ outcome, delivery }) => log(outcome, delivery.id))
 * ```
 *
 * - **Holds:** one message for each lane, plus `prefetch`.
 * - **Order:** outcomes are emitted in the order of the settlements, unless you set `ordered`.
 * - **Failure:** the failure policies decide, and the operator emits their outcome together with the `error`.
 * - **Stop:** as in `mergeMap`. If a handler rejects after its signal has aborted, the outcome is `'released'`.
 */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => HandlerResult<R>,
  options: MergeMapOptions & StepOptions,
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
/** Short for `mergeMapSettled(handler, { concurrency: n, resumable: true })`. */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => AsyncGenerator<unknown, R> | Generator<unknown, R>,
  n: Concurrency,
  options: MergeMapOptions & { readonly resumable: true },
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
/** As `mergeMap`, but emits how each delivery ended. Short for `mergeMapSettled(handler, { concurrency: n })`. */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => HandlerResult<R>,
  n: Concurrency,
  options?: MergeMapOptions,
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => HandlerResult<R>,
  n: Concurrency | StepOptions,
  options?: MergeMapOptions,
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>> {
  return handlerOperator<Delivery<T>, R, Settled<T, R>>('mergeMapSettled', handler, n, options, {
    ofEnd: (delivery, outcome, value, error) => ({
      outcome,
      delivery: delivery as Delivery<T>,
      ...(value !== undefined && { value }),
      ...(error !== undefined && { error }),
    }),
  })
}
