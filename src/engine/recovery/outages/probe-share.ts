/**
 * Spaces out probes (calls that test whether a failing service is back), so that together they use at most a tenth of
 * an operator's concurrency. Otherwise the probes for a thousand dead tenants would crowd out the healthy tenants. This
 * is rule 5 in `step-outages.ts`.
 *
 * A worker counts only the probes that it has scheduled itself, so workers need no shared state.
 */
import { RecentMap } from '../../async/recent-map.ts'
import type { AnyDelivery } from '../../delivery/delivery.ts'
import { callStartOf } from './call-start.ts'
import type { Service } from './service.ts'
import { MAX_PROBE_WAIT_MS } from './waits.ts'

/**
 * The least time that is reserved for each probe (a call that tests whether a service is back). Even a probe that fails
 * at once costs the store two writes.
 */
const MIN_SLOT_MS = 250

export class ProbeShare {
  readonly lanes: () => number
  /**
   * Everything that is waiting to test whether its service is back: a failing key's service, or a single message by its
   * id. Each maps to the time of its next test call.
   */
  readonly #probers = new RecentMap<Service | string, number>()
  #prunedAt = Number.NEGATIVE_INFINITY

  constructor(lanes: () => number) {
    this.lanes = lanes
  }

  /**
   * Returns how long a failing key or message waits before its next test call: one interval for each other key or
   * message that is waiting to make one. A recent failure may be brief, so the wait is at most twice the time that the
   * failure has lasted.
   */
  waitMs(prober: Service | string, failingMs: number, failed: AnyDelivery): number {
    const now = failed.root.queue.clock.now()
    this.#prune(now)
    this.#probers.delete(prober)
    const slotMs = Math.max(MIN_SLOT_MS, (10 * (now - callStartOf(failed).at)) / this.lanes())
    const waitMs = Math.min(this.#probers.size * slotMs, 2 * failingMs)
    this.#probers.set(prober, now + Math.max(waitMs, MAX_PROBE_WAIT_MS))
    return waitMs
  }

  #prune(now: number): void {
    if (now - this.#prunedAt < MAX_PROBE_WAIT_MS) return
    this.#prunedAt = now
    for (const [prober, dueAt] of this.#probers) if (dueAt < now) this.#probers.delete(prober)
  }
}
