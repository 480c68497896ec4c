/**
 * Creates the error for a flow that was stopped as a side effect. When a signal shuts down the process's last
 * `runWorker`, Millrace also stops every other source that has neither a signal nor an `until`. The program may have
 * meant to end such a flow itself, with a `break` or a `take`. If the flow just completed, the code after it would
 * assume that the work was done, so it throws instead.
 *
 * The program probably does not catch that error, which then terminates the process. So the error is thrown only after
 * the other shutdowns have finished.
 */

import { CancelledError } from '../../contract/errors/errors.ts'
import { type Clock, waitAtMost } from '../../contract/runtime/clock.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import { whenStopsHaveEnded } from './stopping.ts'

/**
 * How long the error for an interrupted flow is delayed at most, while the process's other flows finish. The wait needs
 * a limit, because the interrupted flow may run inside a handler of one of those flows, and they would wait for each
 * other.
 */
const FINISH_MS = 10_000

const finishing = new WeakMap<Clock, Set<Promise<unknown>>>()

/**
 * Registers work that will end without a further signal, such as a source with `until`. When a shutdown interrupts some
 * other flow, that flow's error could terminate the process, so the error is delayed until `ended` resolves.
 */
export function letFinish(clock: Clock, ended: Promise<unknown>): void {
  const all = finishing.get(clock) ?? new Set()
  if (all.has(ended)) return
  finishing.set(clock, all.add(ended))
  void ended.then(() => all.delete(ended))
}

export class Interruption {
  readonly queue: string
  readonly clock: Clock

  constructor(queue: string, clock: Clock) {
    this.queue = queue
    this.clock = clock
  }

  async throwLast(): Promise<never> {
    const { queue, clock } = this
    await whenStopsHaveEnded(clock)
    await waitAtMost(clock, FINISH_MS, Promise.all(finishing.get(clock) ?? []))
    // Let the code that awaits those workers run before the error is thrown.
    await clock.yieldToEventLoop()
    const error = new CancelledError('unfinished')
    error.message =
      `a signal shut down runWorker, which also stopped the source of queue ${describeName(queue)}. That source's work may be unfinished. ` +
      'To stop without this error, pass gracefulShutdown() to that source'
    error.stack = String(error)
    throw error
  }
}
