/**
 * Tells a loop from a stream, if a program passes the flow itself to a stream. `toReadable` needs no such guess.
 *
 * A loop is done with a delivery when it asks for the next one. A stream reads ahead, and its buffers hold deliveries that no code has
 * worked on. Both make the same calls, so only the stack shows which one it is. On a runtime with other stacks, all count as loops.
 */
import type { DeliveryHandle } from '../claims/delivery.js'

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

export function warnOfBarePipeline({ held }: DeliveryHandle<unknown>): void {
  const message =
    'stream.pipeline() does not tell a waiting flow of an abort or a failed writer, so messages may stay claimed. ' +
    'Pass toReadable(flow) or Readable.from(flow) instead of the flow.'
  held.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_BARE_PIPELINE', message })
}
