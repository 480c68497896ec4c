/**
 * Decides which waiting messages a source with `until: 'empty'` leaves in its queue.
 *
 * A cron job must end although a tenant is gone, and a backfill must finish although its database restarts. So the source waits
 * some minutes for a failing key, and longer for a large backlog. It also waits for the messages of a service that has come back.
 */
import type { StoreClaim } from '../claims/store-claim.js'
import type { Service } from './service.js'
import { FIRST_WAIT_MS, GONE_AFTER_MS, MAX_PROBE_WAIT_MS, SEARCH_STEP_MS } from './waits.js'

const LARGE_BACKLOG = 500

export class Leftovers {
  /** The ids of the messages that wait with others of their key for a service that takes no calls. */
  readonly #backlog = new Set<string>()
  readonly #down = new WeakSet<Service>()
  #lastDueAt = Number.NEGATIVE_INFINITY

  constructor(readonly all: Service) {}

  /**
   * Such a key must stay open. A closed key keeps its backlog ready, so the queue would never be empty. The store keeps the age of the
   * outage, so the next run does not wait again.
   */
  leavesKeyOf({ claim: { keyOutage } }: StoreClaim): boolean {
    return keyOutage !== undefined && keyOutage.ms > GONE_AFTER_MS && this.#backlog.size < LARGE_BACKLOG
  }

  /** `isForAll`: the messages have no key, so they probably all need this service. */
  onWait(root: StoreClaim, service: Service, delayMs: number, isForAll: boolean): void {
    if (service.mayBeUp) return
    const { claim, queue } = root
    if (service.isDown || this.all.isDown) this.#down.add(service)
    this.#lastDueAt = Math.max(this.#lastDueAt, queue.clock.now() + Math.min(delayMs, MAX_PROBE_WAIT_MS))
    if (this.#backlog.size >= LARGE_BACKLOG) this.#awaitReturns(root)
    else if (isForAll && service.isDown) this.#awaitReturns(root, Number(service.failingSince) + patienceMs(service))
    else if ((claim.keyOutage?.failures ?? 0) > 1) this.#backlog.add(claim.id)
  }

  onSuccess(root: StoreClaim, service: Service | undefined): void {
    this.#backlog.delete(root.claim.id)
    if (service && this.#down.delete(service)) this.#awaitReturns(root)
  }

  /** The margin covers a probe that goes behind its key's wait, and the time that a requeue needs to reach the store. */
  #awaitReturns({ workload }: StoreClaim, latestAt = Number.POSITIVE_INFINITY): void {
    const until = Math.min(latestAt, this.#lastDueAt + 2 * FIRST_WAIT_MS)
    workload.expectsReturnsUntil = Math.max(workload.expectsReturnsUntil, until)
  }
}

/**
 * How long the source waits for refused messages without a key. The more there are, the more the run looks like a backfill.
 * With eight lanes, the source waits 3 s for 20 messages, and 12 minutes for 200.
 */
function patienceMs({ failures, lanes }: Service): number {
  const longestMs = Math.max(FIRST_WAIT_MS, MAX_PROBE_WAIT_MS / lanes())
  return failures * Math.min(longestMs, SEARCH_STEP_MS * (failures / lanes()) ** 2)
}
