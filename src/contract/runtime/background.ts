/**
 * Keeps async contexts apart. Work that outlives its caller, or serves many callers, runs in the empty context.
 *
 * A timer, a socket and a loop keep the context in which they began. So the span of a program's start would get each later poll.
 */
import { AsyncResource } from 'node:async_hooks'

/** The symbols under which a resource holds its context: under `--no-async-context-frame`, and by default. */
const CONTEXT_KEYS = ['kResourceStore', 'context_frame']

interface DenoCore {
  getAsyncContext?(): unknown
  setAsyncContext?(context: unknown): void
}

const root = emptyResource()
const rootOfDrivers = emptyResource()

/** A framework may load this module inside a request, and no runtime has a public call that leaves every `AsyncLocalStorage`. */
function emptyResource(): AsyncResource {
  const resource = outsideDenosContext(() => new AsyncResource('millrace.background'))
  for (const key of Object.getOwnPropertySymbols(resource))
    if (CONTEXT_KEYS.includes(String(key.description))) Reflect.set(resource, key, undefined)
  return resource
}

/** On Deno the context of a resource is private. So the resource must be made in the empty context. */
function outsideDenosContext<R>(work: () => R): R {
  const deno = Reflect.get(globalThis, 'Deno')
  const core: DenoCore | undefined = deno?.[deno.internal]?.core
  if (!(core?.getAsyncContext && core.setAsyncContext)) return work()
  const context = core.getAsyncContext()
  core.setAsyncContext(undefined)
  try {
    return work()
  } finally {
    core.setAsyncContext(context)
  }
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
