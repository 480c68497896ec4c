import { REAL_CLOCK } from '../contract/clock.js'
import type { SinkOptions } from '../contract/flow.js'
import { checkOptions } from '../contract/options.js'
import { stopBounds } from '../contract/rules.js'

const SIGNALS = ['SIGTERM', 'SIGINT'] as const
/** Under `npm start`, one Ctrl-C can arrive twice: from the terminal, and forwarded by npm. */
const ECHO_MS = 500

/**
 * Returns the options that shut a sink or a worker down gracefully at SIGTERM or SIGINT (Ctrl-C).
 *
 * At the first signal the worker stops claiming, and the messages in flight get `drainMs` to finish, by default 10 s. With the default
 * grace, the whole stop then takes 25 s at most. A second signal releases those messages at once, and a third ends the process.
 * Signals within half a second of the first count as one.
 *
 * Call it once, and pass the result to all workers of the process. Its listeners do not keep the process alive. They replace Node's own
 * exit at a signal, so close your servers when the workers have ended.
 *
 * @example
 * ```ts
 * await orders.work(ship, { concurrency: 8, ...gracefulShutdown() })
 * ```
 */
export function gracefulShutdown(
  options: Pick<SinkOptions, 'drainMs'> = {},
): Required<Pick<SinkOptions, 'signal' | 'killSignal' | 'drainMs'>> {
  const { drainMs = 10_000 } = checkOptions(options, 'gracefulShutdown', { drainMs: stopBounds.drainMs })
  const [stop, kill] = [new AbortController(), new AbortController()]
  let stoppedAt: number | undefined
  const onSignal = (): void => {
    const now = REAL_CLOCK.now()
    stoppedAt ??= now
    if (now < stoppedAt + ECHO_MS) return stop.abort()
    for (const name of SIGNALS) process.off(name, onSignal)
    kill.abort()
  }
  for (const name of SIGNALS) process.on(name, onSignal)
  return { signal: stop.signal, killSignal: kill.signal, drainMs }
}
