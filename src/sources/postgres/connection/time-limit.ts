import type { Clock } from '../../../contract/runtime/clock.ts'

/** For so long a raised limit holds. A success does not lower it, because quick statements run between the tries of a slow one. */
const RAISED_MS = 60_000

/** A time limit that doubles when work exceeds it. So a dead peer is noticed soon, and slow work succeeds in a later try. */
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

  /** Takes the limit that the work had. So several failures with one cause double the limit only once. */
  raiseAbove(exceededMs: number): void {
    this.#raisedMs = Math.min(Math.max(2 * exceededMs, this.ms), this.maxMs)
    this.#raisedUntil = this.clock.now() + RAISED_MS
  }
}
