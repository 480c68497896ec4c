/**
 * Counts the keys and messages that share a step's budget of probes. `rules/after-failure.ts` makes a wait of that count.
 *
 * A worker counts only the waits that it has begun itself. So the budgets of a fleet add up, and need no shared state.
 */
import { RecentMap } from '../async/recent-map.js'
import type { Service } from './service.js'
import { MAX_PROBE_WAIT_MS } from './waits.js'

/** The service of a key, or the id of a message. */
export type Prober = Service | string

export class ProbeBudget {
  /** When each prober has its next probe. */
  readonly #dueAt = new RecentMap<Prober, number>()
  #prunedAt = Number.NEGATIVE_INFINITY

  countOthers(prober: Prober, now: number): number {
    this.#prune(now)
    return this.#dueAt.size - Number(this.#dueAt.has(prober))
  }

  book(prober: Prober, now: number, waitMs: number): void {
    this.#dueAt.set(prober, now + Math.max(waitMs, MAX_PROBE_WAIT_MS))
  }

  #prune(now: number): void {
    if (now - this.#prunedAt < MAX_PROBE_WAIT_MS) return
    this.#prunedAt = now
    for (const [prober, dueAt] of this.#dueAt) if (dueAt < now) this.#dueAt.delete(prober)
  }
}
