/**
 * Keeps the probes of failing keys and messages from crowding out healthy work. They all get equal shares of a step's budget.
 *
 * A worker counts only the waits that it has begun itself. So the budgets of a fleet add up, and need no shared state.
 */
import { RecentMap } from '../async/recent-map.js'
import { type Facts, MAX_PROBE_WAIT_MS } from './waits.js'

const SHARE_OF_LANES = 0.1
/** A quick probe takes next to no lane, but still costs the store two writes. */
const MIN_SLOT_MS = 250

export class ProbeBudget {
  /** When each key or message has its next probe. */
  readonly #dueAt = new RecentMap<object | string, number>()
  #prunedAt = Number.NEGATIVE_INFINITY

  /** Returns the shortest wait that the budget allows. A young failure may be a blip, so its wait is at most twice its age. */
  book(party: object | string, now: number, failingMs: number, { callMs, lanes, othersSucceed }: Facts): number {
    if (!othersSucceed) return 0
    this.#prune(now)
    this.#dueAt.delete(party)
    const slotMs = Math.max(MIN_SLOT_MS, callMs / (SHARE_OF_LANES * lanes))
    const ms = Math.min(this.#dueAt.size * slotMs, 2 * failingMs)
    this.#dueAt.set(party, now + Math.max(ms, MAX_PROBE_WAIT_MS))
    return ms
  }

  #prune(now: number): void {
    if (now - this.#prunedAt < MAX_PROBE_WAIT_MS) return
    this.#prunedAt = now
    for (const [party, dueAt] of this.#dueAt) if (dueAt < now) this.#dueAt.delete(party)
  }
}
