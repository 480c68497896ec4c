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
 * Runs the `work` middleware of the deliveries' queues around `handler`. A middleware may skip its queue's messages by
 * not calling `next()`, so `handler` gets only the remaining deliveries, if any. Settles with what the outermost
 * middleware returns or throws. If a middleware calls `next()` and returns `undefined`, the result of `next()` is used.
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
    // If a middleware swallows the handler's error, all messages of the call are acked. So it may do that only if all
    // of them belong to its own queue, and none was aborted.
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
    // Catch the typo `(_, next) => next`, which would ack each message without running its handler.
    if (!inner && typeof returned === 'function')
      throw new MiddlewareError(`${name} returned a function, and did not call next(). Write next(), not next`)
    if (!inner || (hasCaught && mayCatch())) return returned
    const result = await inner
    return returned === undefined ? result : returned
  }
  return pass(0)
}

/** Returns the operator's `name` option, if it has one, as a field for the object that middleware receives. */
export function nameOf([first]: Deliveries): Pick<HandlerRun, 'name'> {
  const name = first?.held.step?.name
  return name === undefined ? {} : { name }
}

/**
 * Throws because a middleware has skipped one part of a split message, such as a row. All parts share their message's
 * id, so a middleware that deduplicates by id would ack all but the first part without handling them.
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
