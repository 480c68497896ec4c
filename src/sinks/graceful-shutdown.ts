import type { SinkOptions } from '../contract/api/flow.ts'
import { checkOptions } from '../contract/validation/check-options.ts'
import { stopBounds } from '../contract/validation/known-options.ts'
import { OF_SERVICE, SERVICE_STOP } from '../engine/claim/context.ts'
import { DEFAULT_DRAIN } from '../engine/source/default-drain.ts'
import { ProcessSignals } from './shutdown/process-signals.ts'

/**
 * Returns the options that shut a sink, a worker or a source down gracefully at SIGTERM or SIGINT (Ctrl-C). `runWorker` needs none of them.
 *
 * At the first signal the worker stops claiming. As under `runWorker`, the messages in flight get a `drainMs` of 5 s to finish, and then a
 * `graceMs` of 2 s. A second signal releases those messages at once, and a third ends the process. If you give no `drainMs` here, a source
 * with a longer one keeps its own. Signals within half a second of the first count as one. So does the signal that a framework such as Nest
 * sends again after its clean-up.
 *
 * Call it once, and pass the result to all workers of the process. Its listeners do not keep the process alive. They replace Node's default
 * exit on a signal for the rest of the process, so close your servers when the workers have ended.
 *
 * For a loop or a subscriber, pass the result to the source, which then ends without an error, unless it has an `until`.
 * In a `merge`, pass it to each source.
 *
 * @example
 * ```ts
 * await orders.work(ship, { concurrency: 8, ...gracefulShutdown() })
 *
 * for await (const order of orders.source(gracefulShutdown()))
 *   await ship(order).then(() => (order.signal.aborted ? order.release() : order.ack()), order.fail)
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
