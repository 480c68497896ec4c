/**
 * The clock of the stores that have none of their own: memory and etcd.
 *
 * It is the monotonic clock, plus the time for which the host has slept. Only the wall clock shows a sleep, by a jump forward, so
 * every such jump counts as one. This clock never goes back. Each store moves its leases by a jump, so that no live claim ends.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { CLOCK_ORIGIN, type Clock, REAL_CLOCK, waitAtMost } from '../../contract/clock.js'

/** If the wall clock jumps by more than this, it was set, or the host has slept. */
export const CLOCK_TOLERANCE_MS = 1_000

// Taken once, so that fake timers or a stub of `Date.now` do not look like a sleep.
const wallNow = Date.now
const monotonicNow = performance.now.bind(performance)
const ORIGIN = performance.timeOrigin

let slept = 0
let comparedAt = 0

/** Epoch milliseconds. */
export function storeNow(clock: Clock = REAL_CLOCK): number {
  const now = clock.now()
  // Once a millisecond, because an operation in memory takes little more time than to read the clocks.
  if (Math.floor(now) !== comparedAt) {
    comparedAt = Math.floor(now)
    // The wall clock is read first, so a pause between the two readings is no jump.
    const aheadMs = Math.floor(wallNow() - ORIGIN - monotonicNow())
    if (aheadMs > slept + CLOCK_TOLERANCE_MS) slept = aheadMs
  }
  return storeTimeOf(now)
}

/** Turns a reading of `Clock.now()` into an instant of this clock. */
export function storeTimeOf(instant: number): number {
  // The origins differ only under the fake timers of a test runner. This clock then shows their date.
  return instant + (performance.timeOrigin - CLOCK_ORIGIN) + slept
}

/** The sum of all jumps, up to the last call of `storeNow`. */
export function sleptMs(): number {
  return slept
}

/** As `waitAtMost`. In real time it takes no global timer, because a close must end under the fake timers of a test runner too. */
export async function waitInClose(clock: Clock, ms: number, promise: Promise<unknown>): Promise<void> {
  if (clock !== REAL_CLOCK) return waitAtMost(clock, ms, promise)
  const bound = new AbortController()
  await Promise.race([promise, sleep(ms, undefined, { signal: bound.signal })])
  bound.abort()
}
