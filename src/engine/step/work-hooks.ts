/**
 * Runs a handler inside the `work` functions of its queue's middleware, for `HandlerWork`.
 *
 * A batch may contain messages of several queues. The middleware of each queue then wraps the same handler call, but
 * decides only about its own queue's messages.
 */

import type { HandlerRun } from '../../contract/api/middleware.ts'
import { MiddlewareError } from '../../contract/errors/errors.ts'
import { isolate } from '../../contract/runtime/background.ts'
import { around } from '../async/around.ts'
import type { Deliveries, DeliveryHandle } from '../delivery/delivery.ts'
import type { Hook, Hooks } from '../store/hooks.ts'

const REPEAT_ADVICE = ' (to run a handler again, use retryInPlace)'

export function hasWorkHooks(deliveries: Deliveries): boolean {
  for (const { held } of deliveries) if (held.queue.hooks.work) return true
  return false
}

/**
 * Calls `handler` with the deliveries that no middleware has handled by itself, if any are left. Fulfils with the result, and
 * rejects with the failure, as they leave the outermost middleware.
 */
export function passWork(deliveries: Deliveries, handler: (left: Deliveries) => Promise<unknown>): Promise<unknown> {
  const queues = [...new Set(deliveries.map(({ held }) => held.queue))].filter(({ hooks }) => hooks.work)
  const pass = (index: number, left: Deliveries): Promise<unknown> => {
    const queue = queues[index]
    // Skip the handler if all messages were aborted while a middleware waited. Another consumer may have them by now.
    if (!queue) return left.every(abortReasonOf) ? Promise.reject(left.map(abortReasonOf)[0]) : handler(left)
    const own = left.filter(({ held }) => held.queue === queue)
    let isPassed = false
    const inner = () => {
      isPassed = true
      return pass(index + 1, left)
    }
    // If a middleware swallows an error, the messages are acked. Do not allow that if the batch has messages of another
    // queue, or if a message was aborted.
    const mayCatch = () => own.length === deliveries.length && !own.some(({ held }) => held.abortReason)
    const running = runHooks(queue.hooks, { queue: queue.name, deliveries: own, ...nameOf(own) }, inner, mayCatch)
    if (own.some(({ held }) => held.parent)) return running.then((result) => (isPassed ? result : refuseToSkip()))
    if (own.length === left.length) return running
    const others = left.filter(({ held }) => held.queue !== queue)
    return running.then((result) => (isPassed ? result : pass(index + 1, others)))
  }
  return pass(0, deliveries)
}

/**
 * Calls `handler`, which must not throw synchronously, inside the middleware of one queue. An error that a middleware
 * catches is rethrown unless `mayCatch()` returns `true`.
 */
export function runHooks(
  { work: hooks = [], warn }: Pick<Hooks, 'work' | 'warn'>,
  run: HandlerRun,
  handler: () => Promise<unknown>,
  mayCatch: () => boolean,
): Promise<unknown> {
  const pass = (index: number): Promise<unknown> => {
    const hook = hooks[index]
    if (!hook) return handler()
    const inner = () => pass(index + 1)
    return hook.isTrusted ? hook.call(run, inner) : isolate(() => guard(hook, inner))
  }
  const guard = async ({ name, call }: Hook<'work'>, next: () => Promise<unknown>) => {
    const hook = (given: () => Promise<unknown>) => call(run, given)
    const { returned, inner, hasCaught } = await around<void, unknown>(name, hook, next, warn, REPEAT_ADVICE)
    // Otherwise `(_, next) => next` would ack each message, and run no handler.
    if (!inner && typeof returned === 'function')
      throw new MiddlewareError(`${name} returned a function, and did not call next(). Write next(), not next`)
    if (!inner || (hasCaught && mayCatch())) return returned
    const result = await inner
    return returned === undefined ? result : returned
  }
  return pass(0)
}

/** The field `name` of a `HandlerRun`, if the step has one. */
export function nameOf([first]: Deliveries): Pick<HandlerRun, 'name'> {
  const name = first?.held.step?.name
  return name === undefined ? {} : { name }
}

/**
 * Throws because a middleware has skipped a part. All parts share their message's id, so a middleware that deduplicates
 * by id would ack all but the first part without handling them.
 */
function refuseToSkip(): never {
  throw new MiddlewareError(
    'a middleware did not call next() for a part of a message. To skip a message, filter it before it is split',
  )
}

/**
 * Returns why the handler must not start, if the delivery was aborted. With `autoAck` the handler always runs, because
 * the message will not be delivered again.
 */
function abortReasonOf({ held, passage }: DeliveryHandle<unknown>): unknown {
  held.loseIfOverdue()
  return held.options.autoAck ? undefined : (held.abortReason ?? passage.run?.reason)
}
