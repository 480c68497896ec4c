import type { Observable } from 'rxjs'
import type { Delivery } from '../contract/api/delivery.ts'
import type { Flow } from '../contract/api/flow.ts'
import type { Concurrency, HandlerResult, MergeMapOptions, StepOptions } from '../contract/api/handler.ts'
import type { SettledAs } from '../contract/monitoring/events.ts'
import { handlerOperator } from '../engine/lanes/lanes.ts'

/** What `mergeMapSettled` emits for each delivery: how it was settled, with the handler's result or error. */
export interface Settled<T, R> {
  readonly outcome: SettledAs
  readonly delivery: Delivery<T>
  /**
   * The handler's result, or its last value if it emitted several. For a `resumable` generator, this is the generator's
   * return value.
   */
  readonly value?: R
  /** The error with which the attempt failed, if it did. */
  readonly error?: unknown
}

/**
 * Runs a resumable generator as the handler, and emits how each message was settled. The generator yields cursors, from
 * which a later attempt can resume. Its return value is emitted as `value`.
 */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => AsyncGenerator<unknown, R> | Generator<unknown, R>,
  options: MergeMapOptions & Pick<StepOptions, 'concurrency'> & { readonly resumable: true },
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
/**
 * Runs a handler like `mergeMap`, but emits the outcome of each message, such as `'acked'` or `'requeued'`, once the
 * backend has stored that outcome.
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
 * - **Holds:** one message for each concurrency slot. With the option `prefetch: 5`, five more are claimed early and
 *   wait for a slot.
 * - **Order:** outcomes are emitted as the backend confirms them. With the option `ordered: true`, they are emitted in
 *   input order.
 * - **Failure:** if the handler throws or rejects, the operator emits `{ outcome, delivery, error }`. The `outcome`
 *   says what the failure policies did with the message, such as `'requeued'` or `'dead-lettered'`.
 * - **Stop:** as in `mergeMap`. If a handler rejects after its signal has aborted, the outcome is `'released'`.
 */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => HandlerResult<R>,
  options: MergeMapOptions & Pick<StepOptions, 'concurrency'>,
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
/**
 * Runs a resumable generator as the handler, and emits how each message was settled. This form is short for
 * `mergeMapSettled(handler, { concurrency: n, resumable: true })`.
 */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => AsyncGenerator<unknown, R> | Generator<unknown, R>,
  n: Concurrency,
  options: MergeMapOptions & { readonly resumable: true },
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
/**
 * Runs a handler like `mergeMap`, but emits how each delivery was settled. A number as the second argument is short for
 * `{ concurrency }`.
 */
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => HandlerResult<R>,
  nOrOptions: Concurrency | (MergeMapOptions & Pick<StepOptions, 'concurrency'>),
  options?: MergeMapOptions,
): (source: Observable<Delivery<T>>) => Flow<Settled<T, R>>
export function mergeMapSettled<T, R>(
  handler: (delivery: Delivery<T>, index: number) => HandlerResult<R>,
  n: Concurrency | (MergeMapOptions & Pick<StepOptions, 'concurrency'>),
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
