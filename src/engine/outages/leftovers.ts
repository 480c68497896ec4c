/**
 * Decides which waiting messages a source with `until: 'empty'` leaves in its queue.
 *
 * A cron job must end although a tenant is gone, and a backfill must finish although its database restarts. So the source stays for
 * a large backlog whose connections are refused, and for the messages of a service that has come back.
 */
import type { StoreClaim } from '../claims/store-claim.js'
import type { Service } from './service.js'
import { FIRST_WAIT_MS, MAX_PROBE_WAIT_MS } from './waits.js'

/** A large backlog has more messages than these: for one key, or for all keys while none succeeds. */
const MAX_OF_ONE = 100
const MAX_OF_ALL = 200

export class Leftovers {
  /** By service: how many messages wait behind the first that it has refused since its last success. */
  readonly #backlogs = new WeakMap<Service, number>()
  #lastDueAt = Number.NEGATIVE_INFINITY

  constructor(readonly all: Service) {}

  staysFor(service: Service): boolean {
    return this.#backlogOf(service) > MAX_OF_ONE || this.#backlogOf(this.all) > MAX_OF_ALL
  }

  /** Only the queue of a key has a backlog, and the messages that an earlier run has left are no part of that backlog. */
  onWait(root: StoreClaim, service: Service, delayMs: number, hasKeyQueue: boolean): void {
    if (service.mayBeUp) return
    if (!this.#backlogs.has(service)) this.#backlogs.set(service, 0)
    else if (hasKeyQueue && !root.claim.outage)
      for (const each of [service, this.all]) this.#backlogs.set(each, this.#backlogOf(each) + 1)
    this.#lastDueAt = Math.max(this.#lastDueAt, root.queue.clock.now() + Math.min(delayMs, MAX_PROBE_WAIT_MS))
    if (this.staysFor(service)) this.#stay(root)
  }

  onSuccess(root: StoreClaim, service: Service | undefined): void {
    this.#backlogs.delete(this.all)
    if (!service || !this.#backlogs.delete(service)) return
    if (service.counts.collapses + this.all.counts.collapses > 0) this.#stay(root)
  }

  /** The margin covers a probe that goes behind its key's wait, and the time that a requeue needs to reach the store. */
  #stay({ workload }: StoreClaim): void {
    workload.expectsReturnsUntil = Math.max(workload.expectsReturnsUntil, this.#lastDueAt + 2 * FIRST_WAIT_MS)
  }

  #backlogOf(service: Service): number {
    return this.#backlogs.get(service) ?? 0
  }
}
