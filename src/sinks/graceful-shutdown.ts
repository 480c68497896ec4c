import { REAL_CLOCK } from '../contract/clock.js'
import type { SinkOptions } from '../contract/flow.js'
import { checkOptions } from '../contract/options.js'
import { stopBounds } from '../contract/rules.js'
import { onAbort } from '../engine/async/signals.js'

const SIGNALS = ['SIGTERM', 'SIGINT'] as const
/** Under `npm start`, one Ctrl-C can arrive twice: from the terminal, and forwarded by npm. */
const ECHO_MS = 500

type Signals = Required<Pick<SinkOptions, 'signal' | 'killSignal'>>

interface Listening extends Signals {
  /** Removes the listeners from the process. */
  end(): void
}

/**
 * Returns the options that shut a sink or a worker down gracefully at SIGTERM or SIGINT (Ctrl-C). `runWorker` needs none of them.
 *
 * At the first signal the worker stops claiming, and the messages in flight get `drainMs` to finish, by default 10 s. With the default
 * grace, the whole stop then takes 25 s at most. A second signal releases those messages at once, and a third ends the process.
 * Signals within half a second of the first count as one.
 *
 * Call it once, and pass the result to all workers of the process. Its listeners do not keep the process alive. They replace Node's own
 * exit at a signal for the rest of the process, so close your servers when the workers have ended.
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
  const { signal, killSignal } = listen()
  return { signal, killSignal, drainMs }
}

/** The listeners that all calls of `runWorker` share. So a worker that starts during a shutdown stops too. */
let shared: { readonly listening: Listening; workers: number } | undefined

/** Returns signals that abort with the worker's own, and with those of the process. The last worker to leave removes the listeners. */
export function joinShutdown(own: Partial<Signals>): { readonly signals: Signals; leave(): void } {
  shared ??= { listening: listen(), workers: 0 }
  const joined = shared
  const removers: (() => void)[] = []
  const either = (name: keyof Signals): AbortSignal => {
    const controller = new AbortController()
    for (const signal of [own[name], joined.listening[name]])
      removers.push(onAbort(signal, () => controller.abort(signal?.reason)))
    return controller.signal
  }
  joined.workers += 1
  const leave = (): void => {
    for (const remove of removers) remove()
    joined.workers -= 1
    if (joined.workers > 0) return
    joined.listening.end()
    shared = undefined
  }
  return { signals: { signal: either('signal'), killSignal: either('killSignal') }, leave }
}

function listen(): Listening {
  const end = (): void => {
    for (const name of SIGNALS) process.off(name, onSignal)
  }
  const [stop, kill] = [new AbortController(), new AbortController()]
  let stoppedAt: number | undefined
  const onSignal = (): void => {
    const now = REAL_CLOCK.now()
    stoppedAt ??= now
    if (now < stoppedAt + ECHO_MS) return stop.abort()
    end()
    kill.abort()
  }
  for (const name of SIGNALS) process.on(name, onSignal)
  return { signal: stop.signal, killSignal: kill.signal, end }
}
