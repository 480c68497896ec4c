/**
 * A clock that only the test moves. With it, a connection to a real server times out when the test says so.
 *
 * Turns stay real, because the sockets need them.
 */
import { type Clock, REAL_CLOCK, type Timer } from '../../src/contract/runtime/clock.ts'

interface Pending {
  readonly at: number
  readonly work: () => void
}

export class HandClock implements Clock {
  readonly afterMicrotasks = REAL_CLOCK.afterMicrotasks
  readonly yieldToEventLoop = REAL_CLOCK.yieldToEventLoop
  /** In the order in which they fire. */
  #timers: Pending[] = []
  #now = Date.UTC(2030, 0, 1)

  /** How many timers have neither fired nor been stopped. */
  get pending(): number {
    return this.#timers.length
  }

  /** The milliseconds that are left of each pending timer, the shortest first. */
  get delays(): number[] {
    return this.#timers.map(({ at }) => at - this.#now)
  }

  now(): number {
    return this.#now
  }

  random(): number {
    return 0.5
  }

  after(delayMs: number, work: () => void): Timer {
    const timer = { at: this.#now + Math.max(0, Math.ceil(delayMs)), work }
    this.#timers = [...this.#timers, timer].sort((a, b) => a.at - b.at)
    return {
      stop: () => {
        this.#timers = this.#timers.filter((other) => other !== timer)
      },
    }
  }

  /** Fires the timers that become due, each at its own instant. Neither promises nor I/O run between them. */
  advance(ms: number): void {
    const end = this.#now + ms
    for (let next = this.#timers[0]; next !== undefined && next.at <= end; next = this.#timers[0]) {
      this.#timers.shift()
      this.#now = next.at
      next.work()
    }
    this.#now = end
  }
}
