/**
 * Helpers that control which async context (`AsyncLocalStorage`) code runs in. The engine and the backends run work
 * that outlives its caller, or serves many callers, in an empty context.
 *
 * A timer, a socket or a loop keeps the context in which it was started. Without these helpers, the tracing span that
 * was active when a worker started would become the parent of every later poll.
 */
import { AsyncResource } from 'node:async_hooks'

/**
 * The descriptions of the symbols under which an `AsyncResource` stores its context. Node uses the first with
 * `--no-async-context-frame`, and the second by default.
 */
const CONTEXT_KEYS = ['kResourceStore', 'context_frame']

interface DenoCore {
  getAsyncContext?(): unknown
  setAsyncContext?(context: unknown): void
}

const root = emptyResource()
const rootOfDrivers = emptyResource()

/**
 * Creates an `AsyncResource` with an empty async context, by clearing its internal fields. A new resource is not
 * enough, because it inherits the current context, and a framework may load this module while it handles a request. No
 * runtime has a public API that exits every `AsyncLocalStorage`.
 */
function emptyResource(): AsyncResource {
  const resource = outsideDenosContext(() => new AsyncResource('millrace.background'))
  for (const key of Object.getOwnPropertySymbols(resource))
    if (CONTEXT_KEYS.includes(String(key.description))) Reflect.set(resource, key, undefined)
  return resource
}

/**
 * On Deno, runs `work` in the empty context. Deno keeps the context of an `AsyncResource` private, so it cannot be
 * cleared after the resource is created.
 */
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

/**
 * Calls `work` synchronously in an empty async context. A caller that awaits the result continues in its own context.
 */
export function inBackground<R>(work: () => R): R {
  return root.runInAsyncScope(isolate<R>, undefined, work)
}

/**
 * Like `inBackground`, but all calls share one empty context. It is for driver calls, because creating a context for
 * each claim and ack would slow a worker down.
 */
export function inDriverContext<R>(work: () => R): R {
  return rootOfDrivers.runInAsyncScope(work)
}

/**
 * Calls user code synchronously in a copy of the current async context, so that an `enterWith` in that code cannot
 * change the caller's context.
 */
export function isolate<R>(work: () => R): R {
  return new AsyncResource('millrace.work').runInAsyncScope(work)
}

/**
 * Captures the current async context. The returned function works like `isolate`, but always copies the captured
 * context, wherever it is called from.
 */
export function captureContext(): typeof isolate {
  const resource = new AsyncResource('millrace.context')
  return <R>(work: () => R): R => resource.runInAsyncScope(isolate<R>, undefined, work)
}
