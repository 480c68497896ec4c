/**
 * Provides the current time for the memory and etcd backends, whose stores have no clock of their own.
 *
 * Both use the monotonic clock, plus an offset that follows large jumps of the wall clock:
 *
 * - Both follow a forward jump. The monotonic clock stops while the host is suspended, so such a jump is the only sign
 *   that time has passed.
 * - Only the etcd clock follows a backward jump. After a wrong wall clock is corrected, this process must agree with
 *   the other processes again.
 *
 * Both backends also shift their leases by each jump, so that a jump does not expire a live claim.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { CLOCK_ORIGIN, type Clock, REAL_CLOCK, waitAtMost } from '../../contract/runtime/clock.ts'

/** A wall clock change larger than this counts as a jump: the clock was set, or the host was suspended. */
export const CLOCK_TOLERANCE_MS = 1_000

// Capture the real functions once, so that fake timers or a stubbed `Date.now` are not mistaken for a clock jump.
const wallNow = Date.now
const monotonicNow = performance.now.bind(performance)
const ORIGIN = performance.timeOrigin

let slept = 0
let jumped = 0
let comparedAt = 0
let lastWall = wallNow()

/** Returns the time of the memory backend, in epoch milliseconds. */
export function storeNow(): number {
  // `performance.timeOrigin` and `CLOCK_ORIGIN` differ only under a test runner's fake timers. Adding the difference
  // makes the store report the faked date.
  return readClocks(REAL_CLOCK) + (performance.timeOrigin - CLOCK_ORIGIN) + slept
}

/** Returns the total of the memory clock's forward jumps, as of the last time that either clock was read. */
export function sleptMs(): number {
  return slept
}

/** Returns the time of the etcd backend, in epoch milliseconds. */
export function sharedNow(clock: Clock): number {
  return sharedTimeOf(readClocks(clock))
}

/** Converts a value of `Clock.now()` to the time of the etcd backend. */
export function sharedTimeOf(instant: number): number {
  return instant + (performance.timeOrigin - CLOCK_ORIGIN) + jumped
}

/**
 * Returns the total of the etcd clock's jumps, as of the last time that either clock was read. Backward jumps count as
 * negative.
 */
export function jumpedMs(): number {
  return jumped
}

/** Whether the wall clock has been set back, and the etcd clock is still behind where it would otherwise be. */
export function hasGoneBack(): boolean {
  return jumped < slept
}

/** Returns `clock.now()`, and notes a jump of the wall clock. */
function readClocks(clock: Clock): number {
  const now = clock.now()
  // Check for a jump at most once per millisecond, because reading the clocks takes almost as long as an in-memory
  // operation.
  if (Math.floor(now) === comparedAt) return now
  comparedAt = Math.floor(now)
  // Read the wall clock first. A pause between the two readings then cannot look like a forward jump.
  const wall = wallNow()
  const aheadMs = Math.floor(wall - ORIGIN - monotonicNow())
  if (aheadMs > slept + CLOCK_TOLERANCE_MS) slept = aheadMs
  // Ignore a wall clock that stands still. A test may have frozen `Date` before this module was loaded, and following
  // that date would keep delays from ever elapsing.
  if (Math.abs(aheadMs - jumped) > CLOCK_TOLERANCE_MS && wall !== lastWall) jumped = aheadMs
  lastWall = wall
  return now
}

/**
 * Waits for `promise`, but at most `ms`. Unlike `waitAtMost`, it avoids the global timers on the real clock, so that
 * `close()` also finishes under a test runner's fake timers.
 */
export async function waitInClose(clock: Clock, ms: number, promise: Promise<unknown>): Promise<void> {
  if (clock !== REAL_CLOCK) return waitAtMost(clock, ms, promise)
  const bound = new AbortController()
  await Promise.race([promise, sleep(ms, undefined, { signal: bound.signal })])
  bound.abort()
}
