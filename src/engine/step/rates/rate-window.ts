/**
 * The counters behind `rateLimit`. Each message or call has a cost that counts against the limit. `RateWindow` sums
 * these costs over a sliding time window, and computes how long the next message or call must wait. `RatePayment` does
 * the waiting, in FIFO order, for one or several limits at once.
 */
import type { Clock, Timer } from '../../../contract/runtime/clock.ts'

/** Costs that follow each other closely share an entry, so a window has about this many entries at most. */
const MAX_ENTRIES = 1_000

/**
 * With an even pace, up to this much delay is made up for afterwards. Otherwise each late timer would lower the rate.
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

/** Returns the time that a cost uses up: its share of `perMs`. */
export function msOf({ limit, perMs }: Terms, cost: number): number {
  return (cost * perMs) / limit
}

/** How much unused time may be saved up for a burst. The first unit of a burst needs none, hence `burst - 1`. */
export function burstMsOf(terms: Terms): number {
  return msOf(terms, terms.burst - 1)
}

/** A gate returns this from `delayMs` if it does not know the delay yet. It calls `wake` when it does. */
export const UNTIL_WOKEN = Number.POSITIVE_INFINITY

/** A rate limit at which payments wait in FIFO order. */
export interface RateGate {
  /** The waiting payments, oldest first. */
  readonly line: Set<RatePayment>
  /** How long a cost must wait. */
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
   * With the pace `'even'`, each cost delays the next one by its share of `perMs`. With `'free'`, only the window
   * limits.
   */
  constructor(terms: Terms, pace: 'even' | 'free') {
    this.terms = terms
    this.pace = pace
  }

  /** The earliest time at which the pace allows the next payment. */
  dueAt(now: number): number {
    const earliest = now - burstMsOf(this.terms)
    return earliest - this.#dueAt > CATCH_UP_MS ? earliest : this.#dueAt
  }

  /** Returns how long this cost must wait. A cost above the whole limit waits until the window is empty. */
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

/** One call or value that waits for rate limits. It pays at all its gates at once, after all earlier payments. */
export class RatePayment {
  readonly #costs: readonly (readonly [RateGate, number])[]
  readonly #clock: Clock
  #onPaid: (() => void) | undefined
  #timer: Timer | undefined

  constructor(costs: Iterable<readonly [RateGate, number]>, clock: Clock) {
    this.#costs = [...costs]
    this.#clock = clock
  }

  /** Pays and returns `true` if that is possible without waiting. */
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
