/**
 * Finds out from the stack trace who is iterating over a flow: a `for await` loop, or Node's stream code.
 *
 * The flow's async iterator (`FlowIterator`) needs to know that when the iteration ends early. A loop has seen every
 * message that it received, so all its unsettled messages count as failed. A stream reads ahead, so most of its
 * unsettled messages were never processed, and are released instead.
 */

/**
 * Who iterates over a flow. `'pipeline'` means that `stream.pipeline()` reads it directly, with no `Readable` in
 * between.
 */
export type Caller = 'loop' | 'stream' | 'pipeline'

/** Classifies the direct caller of `method`. It must be called from within `method`. */
export function callerOf(method: () => unknown): Caller {
  const trace: { stack?: unknown } = {}
  // Set the limit explicitly, because a program may have turned stack traces off.
  const limit = Error.stackTraceLimit
  Reflect.set(Error, 'stackTraceLimit', 1)
  Error.captureStackTrace?.(trace, method)
  Reflect.set(Error, 'stackTraceLimit', limit)
  const [, frame = ''] = String(trace.stack).split('\n', 2)
  if (frame.includes('node:internal/streams/pipeline')) return 'pipeline'
  return /node:internal\/(streams\/from|webstreams\/)/.test(frame) ? 'stream' : 'loop'
}
