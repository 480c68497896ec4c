/**
 * The error of a flow that the end of the last `runWorker` has stopped, although the flow may have an end of its own, such as a `break`
 * or a `take`. Its next statement would take the work for done.
 *
 * Such a program has passed no signal, so it may not catch the error, which then ends the process. So the error comes last.
 */

import { CancelledError } from '../../contract/errors/errors.ts'
import { type Clock, waitAtMost } from '../../contract/runtime/clock.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import { whenStopsHaveEnded } from './stopping.ts'

/** Not without a bound, because the flow may run in a handler of a script that it waits for. */
const FINISH_MS = 10_000

const finishing = new WeakMap<Clock, Set<Promise<unknown>>>()

/** Holds the error back until some work has `ended` that needs no further signal, such as a script or a sink that stops. */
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
    // The statements after those workers come first.
    await clock.yieldToEventLoop()
    const error = new CancelledError('unfinished')
    error.message =
      `a signal shut down runWorker, which also stopped the source of queue ${describeName(queue)}. That source's work may be unfinished. ` +
      'To stop without this error, pass gracefulShutdown() to that source'
    error.stack = String(error)
    throw error
  }
}
