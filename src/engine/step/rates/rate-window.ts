/**
 * The counters behind `rateLimit`. Each message or call has a cost that counts against the limit. `RateWindow` sums
 * these costs over a sliding time window, and computes how long the next message or call must wait. `RatePayment` does
 * the waiting, in FIFO order, for one or several limits at once.
 */
import type { Clock, Timer } from '../../../contract/runtime/clock.ts'

/**
 * The sliding window keeps about this many entries at most. Calls that follow each other closely are added up in one
 * entry.
 */
const MAX_ENTRIES = 1_000

/**
 * When calls are evenly spaced, a delay of up to this long is made up for by starting the next calls sooner. Otherwise
 * each late timer would lower the rate.
 */
const CATCH_UP_MS = 20

interface Entry {
  readonly firstAt: number
  lastAt: number
  cost: number
}

export interface Terms {
  readonly limit: number
  readonly perMs: number
  readonly burst: number
}

/** Returns the time that a call with this `cost` uses up under the rate limit: its share of `perMs`. */
export function msOf({ limit, perMs }: Terms, cost: number): number {
  return (cost * perMs) / limit
}

/**
 * How much idle time a rate limit may save up to allow a burst. The first call of a burst needs no saved time, hence
 * `burst - 1`.
 */
export function burstMsOf(terms: Terms): number {
  return msOf(terms, terms.burst - 1)
}

/** A rate limit returns this from `delayMs` if it does not know the delay yet. It must call `wake` once it does. */
export const UNTIL_WOKEN = Number.POSITIVE_INFINITY

/** A rate limit at which calls wait in FIFO order. */
export interface RateGate {
  /** The calls or messages that wait for this limit, oldest first. */
  readonly line: Set<RatePayment>
  /** Returns how long a call with this `cost` must wait before the limit allows it. */
  delayMs(cost: number, now: number): number
  add(cost: number, now: number): void
}

export function wake({ line }: RateGate): void {
  firstOf(line)?.check()
}

export class RateWindow implements RateGate {
  readonly terms: Terms
  readonly pace: 'even' | 'free'
  readonly line = new Set<RatePayment>()
  readonly #entries: Entry[] = []
  #used = 0
  #dueAt = Number.NEGATIVE_INFINITY

  /**
   * With the pace `'even'`, calls are spaced evenly: each delays the next by its share of `perMs`. With `'free'`, only
   * the total within the sliding window is limited.
   */
  constructor(terms: Terms, pace: 'even' | 'free') {
    this.terms = terms
    this.pace = pace
  }

  /** Returns the earliest time at which the even spacing allows the next call. */
  dueAt(now: number): number {
    const earliest = now - burstMsOf(this.terms)
    return earliest - this.#dueAt > CATCH_UP_MS ? earliest : this.#dueAt
  }

  /**
   * Returns how long a call with this `cost` must wait. If the cost exceeds the whole limit, the call waits until the
   * window is empty.
   */
  delayMs(cost: number, now: number): number {
    const { limit, perMs } = this.terms
    const entries = this.#entries
    while (entries[0] && entries[0].lastAt + perMs <= now) this.#used -= (entries.shift() as Entry).cost
    let at = this.dueAt(now)
    let excess = this.#used + cost - limit
    for (const entry of entries) {
      // Allow a tolerance for floating-point errors in sums of fractional costs.
      if (excess <= limit * 1e-12) break
      excess -= entry.cost
      at = Math.max(at, entry.lastAt + perMs)
    }
    return at - now
  }

  add(cost: number, now: number): void {
    if (this.pace === 'even') this.#dueAt = this.dueAt(now) + msOf(this.terms, cost)
    const last = this.#entries.at(-1)
    this.#used = last ? this.#used + cost : cost
    if (last && now - last.firstAt < this.terms.perMs / MAX_ENTRIES) {
      last.lastAt = now
      last.cost += cost
    } else this.#entries.push({ firstAt: now, lastAt: now, cost })
  }

  blockUntil(at: number): void {
    this.#dueAt = Math.max(this.#dueAt, at)
  }

  unblock(at = Number.NEGATIVE_INFINITY): void {
    this.#dueAt = at
    wake(this)
  }
}

/**
 * One call or message that waits for one or more rate limits. When it is first in line at all of them, and all allow
 * it, its cost is counted against all of them at once.
 */
export class RatePayment {
  readonly #costs: readonly (readonly [RateGate, number])[]
  readonly #clock: Clock
  #onPaid: (() => void) | undefined
  #timer: Timer | undefined

  constructor(costs: Iterable<readonly [RateGate, number]>, clock: Clock) {
    this.#costs = [...costs]
    this.#clock = clock
  }

  /** Counts the cost against the rate limits and returns `true`, if they allow that without waiting. */
  tryPay(): boolean {
    return this.#costs.every(([{ line }]) => line.size === 0) && this.#payOrDelayMs() <= 0
  }

  wait(onPaid: () => void): void {
    this.#onPaid = onPaid
    for (const [{ line }] of this.#costs) line.add(this)
    this.check()
  }

  /** Gives up the wait. A second call is harmless. */
  leave(): void {
    this.#onPaid = undefined
    this.#timer?.stop()
    for (const [{ line }] of this.#costs) {
      const next = line.delete(this) && firstOf(line)
      if (next) queueMicrotask(() => next.check())
    }
  }

  check(): void {
    const onPaid = this.#onPaid
    if (!onPaid || this.#costs.some(([{ line }]) => firstOf(line) !== this)) return
    this.#timer?.stop()
    const delayMs = this.#payOrDelayMs()
    if (delayMs === UNTIL_WOKEN) return
    if (delayMs > 0) this.#timer = this.#clock.after(delayMs, () => this.check())
    else {
      this.leave()
      onPaid()
    }
  }

  #payOrDelayMs(): number {
    const now = this.#clock.now()
    const delayMs = Math.max(...this.#costs.map(([gate, cost]) => gate.delayMs(cost, now)))
    if (delayMs <= 0) for (const [gate, cost] of this.#costs) gate.add(cost, now)
    return delayMs
  }
}

function firstOf(line: ReadonlySet<RatePayment>): RatePayment | undefined {
  return line.values().next().value
}
