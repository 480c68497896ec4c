/**
 * Keeps async contexts apart. Work that outlives its caller, or serves many callers, runs in the empty context.
 *
 * A timer, a socket and a loop keep the context in which they began. So the span of a program's start would get each later poll.
 */
import { AsyncResource } from 'node:async_hooks'

/** The symbols under which a resource holds its context: before Node 24, and since. */
const CONTEXT_KEYS = ['kResourceStore', 'context_frame']

const root = emptyResource()
const rootOfDrivers = emptyResource()

function emptyResource(): AsyncResource {
  const resource = new AsyncResource('millrace.background')
  // A framework may load this module inside a request, and Node has no call that leaves every `AsyncLocalStorage`.
  for (const key of Object.getOwnPropertySymbols(resource))
    if (CONTEXT_KEYS.includes(String(key.description))) Reflect.set(resource, key, undefined)
  return resource
}

/** Calls `work` now, outside the caller's async context. A caller that awaits the result goes on in its own context. */
export function inBackground<R>(work: () => R): R {
  return root.runInAsyncScope(isolate<R>, undefined, work)
}

/** As `inBackground`, for the calls to a driver. They share one context, because a copy for each claim and ack slows a worker down. */
export function inDriverContext<R>(work: () => R): R {
  return rootOfDrivers.runInAsyncScope(work)
}

/** Calls user code now, in a copy of the caller's async context. Otherwise its `enterWith` would change the caller's context. */
export function isolate<R>(work: () => R): R {
  return new AsyncResource('millrace.work').runInAsyncScope(work)
}

/** Returns an `isolate` for the present async context, whichever context later calls it. */
export function captureContext(): typeof isolate {
  const resource = new AsyncResource('millrace.context')
  return <R>(work: () => R): R => resource.runInAsyncScope(isolate<R>, undefined, work)
}
