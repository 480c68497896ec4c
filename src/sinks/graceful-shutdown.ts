import type { SinkOptions } from '../contract/api/flow.ts'
import { checkOptions } from '../contract/validation/check-options.ts'
import { stopBounds } from '../contract/validation/known-options.ts'
import { OF_SERVICE, SERVICE_STOP } from '../engine/claim/context.ts'
import { DEFAULT_DRAIN } from '../engine/source/default-drain.ts'
import { ProcessSignals } from './shutdown/process-signals.ts'

/**
 * Returns options that shut a consumer down gracefully when the process gets SIGTERM or SIGINT (Ctrl-C). Pass them to
 * `queue.work()`, to `queue.source()`, or to a function that runs a pipeline, such as `run`. `runWorker` handles
 * SIGTERM and SIGINT by itself, and does not need these options.
 *
 * 1. At the first SIGTERM or SIGINT, the worker stops claiming. Messages in flight get 5 s to finish (`drainMs`). Then
 *    each `delivery.signal` aborts, and the handlers get another 2 s (`graceMs`).
 * 2. A second SIGTERM or SIGINT releases those messages immediately.
 * 3. A third SIGTERM or SIGINT ends the process.
 *
 * A repeated SIGTERM or SIGINT within half a second of the first is ignored, and so is the repeat that a framework such
 * as Nest sends again after its clean-up. If you pass no `drainMs`, a source whose own `drainMs` is longer than 5 s
 * keeps its value.
 *
 * Call this function once, and pass the result to all workers of the process. Its listeners do not keep the process
 * alive, but they permanently disable Node's default exit on SIGTERM and SIGINT. So close your servers when the workers
 * have finished.
 *
 * For a loop or a subscriber, pass the result to the source, which then ends without an error, unless it has an
 * `until`. With `merge`, pass it to each source.
 *
 * @example
 * ```ts
 * const shutdown = gracefulShutdown()
 *
 * void invoices.work(send, { concurrency: 8, ...shutdown })
 *
 * for await (const delivery of orders.source(shutdown)) {
 *   try {
 *     await ship(delivery)
 *     await delivery.ack()
 *   } catch (error) {
 *     await delivery.fail(error)
 *   }
 * }
 * ```
 */
export function gracefulShutdown(
  options: Pick<SinkOptions, 'drainMs'> = {},
): Required<Pick<SinkOptions, 'signal' | 'killSignal' | 'drainMs'>> {
  const { drainMs = SERVICE_STOP.drainMs } = checkOptions(options, 'gracefulShutdown', { drainMs: stopBounds.drainMs })
  const { signal, killSignal } = new ProcessSignals()
  const marks = { [OF_SERVICE]: true, ...(options.drainMs === undefined && { [DEFAULT_DRAIN]: drainMs }) }
  return { signal, killSignal, drainMs, ...marks }
}
