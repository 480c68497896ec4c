import type { Clock } from '../../../contract/runtime/clock.ts'

/**
 * How long a raised timeout stays raised. A success does not lower it, because fast statements keep succeeding between
 * the retries of the slow statement that needs the extra time.
 */
const RAISED_MS = 60_000

/**
 * A timeout that doubles for a while when work exceeds it. It starts short, so that a dead peer is detected soon, but
 * slow work still succeeds in a later try.
 */
export class TimeLimit {
  readonly clock: Clock
  readonly minMs: number
  readonly maxMs: number
  #raisedMs = 0
  #raisedUntil = 0

  constructor(clock: Clock, minMs: number, maxMs: number) {
    this.clock = clock
    this.minMs = minMs
    this.maxMs = maxMs
  }

  get ms(): number {
    return this.clock.now() < this.#raisedUntil ? this.#raisedMs : this.minMs
  }

  /**
   * Doubles the timeout, up to `maxMs`. `exceededMs` is the timeout that was in force when the failed work started. So
   * if several concurrent statements fail for the same reason, the timeout doubles only once.
   */
  raiseAbove(exceededMs: number): void {
    this.#raisedMs = Math.min(Math.max(2 * exceededMs, this.ms), this.maxMs)
    this.#raisedUntil = this.clock.now() + RAISED_MS
  }
}
