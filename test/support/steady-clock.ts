/**
 * Takes the stalls of the machine out of the library's time, for tests whose timers must run by themselves.
 *
 * The clock follows real time while the process runs, and stands still while it does not. So no stall ends a call, an ack or a
 * connection. Servers, their clients and child processes keep real time: a lease in a store must still be long.
 */
import { afterAll, beforeAll } from 'vitest'
import { type Clock, REAL_CLOCK } from '../../src/contract/clock.js'

/** The clock counts no more of the time between two readings. */
const MAX_STEP_MS = 50

/** Call this at the top of a file that fakes no timers. The engine and the connections then use the steady clock in its tests. */
export function ignoreStalls(): void {
  const real = { ...REAL_CLOCK }
  let ticks: NodeJS.Timeout | undefined
  beforeAll(() => {
    Object.assign(REAL_CLOCK, steadied(real))
    // biome-ignore lint/plugin: these ticks bound nothing. They show that the process runs.
    ticks = setInterval(REAL_CLOCK.now, MAX_STEP_MS / 2).unref()
  })
  afterAll(() => {
    clearInterval(ticks)
    Object.assign(REAL_CLOCK, real)
  })
}

function steadied(real: Clock): Pick<Clock, 'now' | 'after'> {
  let readAt = real.now()
  let stalledMs = 0
  const now = () => {
    const before = readAt
    readAt = real.now()
    stalledMs += Math.max(0, readAt - before - MAX_STEP_MS)
    return readAt - stalledMs
  }
  const after: Clock['after'] = (delayMs, work, options) => {
    const dueAt = now() + delayMs
    const onTime = () => {
      const leftMs = dueAt - now()
      if (leftMs < 1) work()
      else timer = real.after(leftMs, onTime, options)
    }
    let timer = real.after(delayMs, onTime, options)
    return { stop: () => timer.stop() }
  }
  return { now, after }
}
