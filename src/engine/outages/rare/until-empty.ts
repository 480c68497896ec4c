/**
 * An outage under a source with `until: 'empty'`. Skip this file for other sources.
 *
 * Such a source ends when no message is ready, and a message that waits for its service is not ready. That suits a cron job, which must
 * end although a tenant is gone. But a backfill must finish although its database restarts. So after refused calls, the source waits:
 *
 *     for a key that is down              five minutes
 *     for 500 messages of such keys       as long as the outage lasts
 *     for messages without a key          `patienceMs`
 *     for a service that has come back    until its delayed messages have returned
 */
import type { StoreClaim } from '../../claims/store-claim.js'
import type { Service } from '../service.js'
import { FIRST_WAIT_MS, GONE_AFTER_MS, MAX_PROBE_WAIT_MS, slowSearchMs } from '../waits.js'

const LARGE_BACKLOG = 500

export class UntilEmpty {
  /** The ids of the messages that wait with others of their key for a service that takes no calls. */
  readonly #backlog = new Set<string>()
  readonly #down = new WeakSet<Service>()
  #lastDueAt = Number.NEGATIVE_INFINITY

  constructor(readonly worker: Service) {}

  /**
   * The backlog of a closed key stays ready, and so keeps the source alive. Here the usual rule is therefore reversed: a key closes at
   * once, and opens after five minutes. The store keeps the age of the outage, so the next run of a cron job does not wait again.
   */
  readonly closesKey = (failingMs: number): boolean => failingMs <= GONE_AFTER_MS || this.#backlog.size >= LARGE_BACKLOG

  /** Whether only ready messages keep the source alive. With slow claims, some would always be ready. */
  wantsToEnd({ queue, workload }: StoreClaim): boolean {
    return queue.clock.now() >= workload.expectsReturnsUntil
  }

  /** `isForAll`: the messages have no key, so they probably all need this service. */
  onWait(root: StoreClaim, service: Service, delayMs: number, isForAll: boolean): void {
    if (service.mayBeUp) return
    const { claim, queue } = root
    if (service.isDown || this.worker.isDown) this.#down.add(service)
    this.#lastDueAt = Math.max(this.#lastDueAt, queue.clock.now() + Math.min(delayMs, MAX_PROBE_WAIT_MS))
    if (this.#backlog.size >= LARGE_BACKLOG) this.#awaitReturns(root)
    else if (isForAll && service.isDown)
      this.#awaitReturns(root, Number(service.failingSince) + patienceMs(service.failures, service.lanes()))
    else if ((claim.keyOutage?.failures ?? 0) > 1) this.#backlog.add(claim.id)
  }

  onSuccess(root: StoreClaim, service: Service | undefined): void {
    this.#backlog.delete(root.claim.id)
    if (service && this.#down.delete(service)) this.#awaitReturns(root)
  }

  /** Keeps the source alive until the last delayed message is due, but not past `latestAt`. `../../consumer/until.ts` reads the result. */
  #awaitReturns({ workload }: StoreClaim, latestAt = Number.POSITIVE_INFINITY): void {
    // A failed probe returns a second after its key's wait, and its requeue needs time to reach the store.
    const until = Math.min(latestAt, this.#lastDueAt + 2 * FIRST_WAIT_MS)
    workload.expectsReturnsUntil = Math.max(workload.expectsReturnsUntil, until)
  }
}

/**
 * How long the source waits for so many refused messages without a key. The more there are, the more the run looks like a backfill.
 * With eight lanes, the source waits 3 s for 20 messages, and 12 minutes for 200.
 */
export function patienceMs(messages: number, lanes: number): number {
  const longestMs = Math.max(FIRST_WAIT_MS, MAX_PROBE_WAIT_MS / lanes)
  const msPerMessage = Math.min(longestMs, slowSearchMs(messages, lanes))
  return messages * msPerMessage
}
