/**
 * Counts the costs of one `rateLimit` in a sliding window, and lets calls or values take turns under that limit.
 */
import type { Clock, Timer } from '../../contract/clock.js'

/** Costs that follow each other closely share an entry, so a window has about this many entries at most. */
const MAX_ENTRIES = 1_000

/** An even pace makes up for so much delay. Otherwise each late timer would lower the rate. */
const CATCH_UP_MS = 20

interface Entry {
  readonly firstAt: number
  lastAt: number
  cost: number
}

export class RateWindow {
  /** The turns that wait, in their order. */
  readonly line = new Set<Turn>()
  readonly #entries: Entry[] = []
  #used = 0
  #dueAt = Number.NEGATIVE_INFINITY

  /** With `'even'`, each cost is followed by its share of `perMs`. */
  constructor(
    readonly limit: number,
    readonly perMs: number,
    readonly pace: 'even' | 'any',
  ) {}

  /** When the pace allows the next turn. */
  dueAt(now: number): number {
    return now - this.#dueAt > CATCH_UP_MS ? now : this.#dueAt
  }

  /** How long a cost must wait. One above the limit waits for an empty window. */
  delayMs(cost: number, now: number): number {
    const entries = this.#entries
    while (entries[0] && entries[0].lastAt + this.perMs <= now) this.#used -= (entries.shift() as Entry).cost
    let at = this.dueAt(now)
    let excess = this.#used + cost - this.limit
    for (const entry of entries) {
      // Sums of fractions are not exact.
      if (excess <= this.limit * 1e-12) break
      excess -= entry.cost
      at = Math.max(at, entry.lastAt + this.perMs)
    }
    return at - now
  }

  add(cost: number, now: number): void {
    if (this.pace === 'even') this.#dueAt = this.dueAt(now) + this.msOf(cost)
    const last = this.#entries.at(-1)
    this.#used = last ? this.#used + cost : cost
    if (last && now - last.firstAt < this.perMs / MAX_ENTRIES) {
      last.lastAt = now
      last.cost += cost
    } else this.#entries.push({ firstAt: now, lastAt: now, cost })
  }

  /** The share of `perMs` that a cost takes. */
  msOf(cost: number): number {
    return (cost * this.perMs) / this.limit
  }
}

/** Pays its costs in all windows in one instant, after the turns that have come before it. */
export class Turn {
  readonly #costs: readonly (readonly [RateWindow, number])[]
  readonly #clock: Clock
  #onPaid: (() => void) | undefined
  #timer: Timer | undefined

  constructor(costs: Iterable<readonly [RateWindow, number]>, clock: Clock) {
    this.#costs = [...costs]
    this.#clock = clock
  }

  /** Pays now, unless the turn would have to wait. */
  tryPay(): boolean {
    return this.#costs.every(([{ line }]) => line.size === 0) && this.#payOrDelayMs() <= 0
  }

  wait(onPaid: () => void): void {
    this.#onPaid = onPaid
    for (const [{ line }] of this.#costs) line.add(this)
    this.#check()
  }

  /** Gives up the wait. A second call is harmless. */
  leave(): void {
    this.#onPaid = undefined
    this.#timer?.stop()
    for (const [{ line }] of this.#costs) {
      const next = line.delete(this) && firstOf(line)
      if (next) queueMicrotask(() => next.#check())
    }
  }

  #check(): void {
    const onPaid = this.#onPaid
    if (!onPaid || this.#costs.some(([{ line }]) => firstOf(line) !== this)) return
    this.#timer?.stop()
    const delayMs = this.#payOrDelayMs()
    if (delayMs > 0) this.#timer = this.#clock.after(delayMs, () => this.#check())
    else {
      this.leave()
      onPaid()
    }
  }

  #payOrDelayMs(): number {
    const now = this.#clock.now()
    const delayMs = Math.max(...this.#costs.map(([window, cost]) => window.delayMs(cost, now)))
    if (delayMs <= 0) for (const [window, cost] of this.#costs) window.add(cost, now)
    return delayMs
  }
}

function firstOf(line: ReadonlySet<Turn>): Turn | undefined {
  return line.values().next().value
}
