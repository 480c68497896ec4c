/**
 * The clocks of the stores that have none of their own: memory and etcd.
 *
 * Each is the monotonic clock, plus jumps of the wall clock. Only a jump forward shows that the host has slept, so both follow it.
 * The clock of memory never goes back. The clock of etcd does, because it must agree with those of other processes once a wrong
 * clock is corrected. Each store moves its leases by a jump, so that no live claim ends.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { CLOCK_ORIGIN, type Clock, REAL_CLOCK, waitAtMost } from '../../contract/runtime/clock.ts'

/** If the wall clock jumps by more than this, it was set, or the host has slept. */
export const CLOCK_TOLERANCE_MS = 1_000

// Taken once, so that fake timers or a stub of `Date.now` do not look like a sleep.
const wallNow = Date.now
const monotonicNow = performance.now.bind(performance)
const ORIGIN = performance.timeOrigin

let slept = 0
let jumped = 0
let comparedAt = 0
let lastWall = wallNow()

/** The clock of memory, in epoch milliseconds. */
export function storeNow(): number {
  // The origins differ only under the fake timers of a test runner. The stores then show their date.
  return readClocks(REAL_CLOCK) + (performance.timeOrigin - CLOCK_ORIGIN) + slept
}

/** How far the clock of memory has jumped, up to the last reading of either clock. */
export function sleptMs(): number {
  return slept
}

/** The clock of etcd, in epoch milliseconds. */
export function sharedNow(clock: Clock): number {
  return sharedTimeOf(readClocks(clock))
}

/** Turns a reading of `Clock.now()` into an instant of the clock of etcd. */
export function sharedTimeOf(instant: number): number {
  return instant + (performance.timeOrigin - CLOCK_ORIGIN) + jumped
}

/** The sum of the jumps of the clock of etcd, up to the last reading of either clock. A jump back is negative. */
export function jumpedMs(): number {
  return jumped
}

/** Whether the clock of etcd has been further ahead than it is now. */
export function hasGoneBack(): boolean {
  return jumped < slept
}

/** Returns `clock.now()`, and notes a jump of the wall clock. */
function readClocks(clock: Clock): number {
  const now = clock.now()
  // Once a millisecond, because an operation in memory takes little more time than to read the clocks.
  if (Math.floor(now) === comparedAt) return now
  comparedAt = Math.floor(now)
  // The wall clock is read first, so a pause between the two readings is no sleep.
  const wall = wallNow()
  const aheadMs = Math.floor(wall - ORIGIN - monotonicNow())
  if (aheadMs > slept + CLOCK_TOLERANCE_MS) slept = aheadMs
  // A test may have stopped the date before it has loaded this file. If etcd followed that date, no delay would end.
  if (Math.abs(aheadMs - jumped) > CLOCK_TOLERANCE_MS && wall !== lastWall) jumped = aheadMs
  lastWall = wall
  return now
}

/** As `waitAtMost`. In real time it takes no global timer, because a close must end under the fake timers of a test runner too. */
export async function waitInClose(clock: Clock, ms: number, promise: Promise<unknown>): Promise<void> {
  if (clock !== REAL_CLOCK) return waitAtMost(clock, ms, promise)
  const bound = new AbortController()
  await Promise.race([promise, sleep(ms, undefined, { signal: bound.signal })])
  bound.abort()
}
