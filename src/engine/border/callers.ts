/** `'pipeline'`: `stream.pipeline` reads the flow itself, with no `Readable` in between. */
export type Caller = 'loop' | 'stream' | 'pipeline'

/** Call it within `method`. */
export function callerOf(method: () => unknown): Caller {
  const trace: { stack?: unknown } = {}
  // A program may have turned stacks off.
  const limit = Error.stackTraceLimit
  Reflect.set(Error, 'stackTraceLimit', 1)
  Error.captureStackTrace?.(trace, method)
  Reflect.set(Error, 'stackTraceLimit', limit)
  const [, frame = ''] = String(trace.stack).split('\n', 2)
  if (frame.includes('node:internal/streams/pipeline')) return 'pipeline'
  return /node:internal\/(streams\/from|webstreams\/)/.test(frame) ? 'stream' : 'loop'
}
