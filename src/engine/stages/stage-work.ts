/**
 * Runs the function of a stage as `Work` runs a handler: with its time limit, its retries in place, its failure policies and the
 * grace of a stop. Two things differ. A return after an abort never counts, and the middleware is `stageWork`.
 */
import { MiddlewareError } from '../../contract/errors.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import { Work, type WorkObserver } from '../work/work.js'
import { runHooks } from '../work/work-hooks.js'

interface StageCall<T, R> {
  /** The name of the operator. */
  readonly name: string
  readonly delivery: DeliveryHandle<T>
  readonly timeoutMs?: number | undefined
  readonly work: (delivery: DeliveryHandle<T>) => R | PromiseLike<R>
  /** Gets the result, unless the work has failed or settled the delivery. */
  readonly onResult: (result: R) => unknown
}

const NEVER_ENDED = new AbortController().signal

/** Fulfils when `onResult` has the result, when the delivery has ended, or when the engine stops waiting for the function. */
export function runStageWork<T, R>(call: StageCall<T, R>): Promise<void> {
  const { delivery, timeoutMs, onResult } = call
  const options = { afterAbort: 'discard', ...(timeoutMs !== undefined && { timeoutMs }) } as const
  const observer: WorkObserver<R> = { ended: NEVER_ENDED, onValue() {}, onSettling() {}, onStaged: onResult }
  // A promise is no stream. So a result that can be iterated stays a plain value.
  const handler = async (given: DeliveryHandle<T>): Promise<R> =>
    given.held.queue.hooks.stageWork ? callInHooks(call, given) : call.work(given)
  return new Work(handler, options, observer, 0, [delivery]).run(delivery)
}

/** A middleware can neither skip a stage nor replace its result, because the next stage needs that result. */
async function callInHooks<T, R>({ name, work }: StageCall<T, R>, delivery: DeliveryHandle<T>): Promise<R> {
  const { queue } = delivery.held
  let result: Promise<R> | undefined
  const next = (): Promise<R> => {
    result = (async () => work(delivery))()
    return result
  }
  const hooks = { work: queue.hooks.stageWork, warn: queue.hooks.warn }
  await runHooks(hooks, { queue: queue.name, deliveries: [delivery], stage: name }, next, () => false)
  if (result !== undefined) return result
  throw new MiddlewareError(`the stageWork of a middleware did not call next(), but ${name}() must make a result`)
}
