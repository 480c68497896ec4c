/**
 * Decides how long a source with `until: 'empty'` stays open during an outage. This is rule 7 in `step-outages.ts`.
 *
 * Such a source ends when no message is ready, and a message that is delayed by an outage is not ready. A cron job must
 * end even if one tenant's service is gone, but a backfill must survive a restart of its database. So the more messages
 * are waiting, the longer the source stays open.
 */
import type { StoreClaim } from '../../claim/store-claim.ts'
import type { Service } from './service.ts'
import { FIRST_WAIT_MS, GONE_AFTER_MS, MAX_PROBE_WAIT_MS, SEARCH_STEP_MS } from './waits.ts'

const LARGE_BACKLOG = 500

export class UntilEmpty {
  /** The ids of the delayed messages whose key has more than one failure. */
  readonly #backlog = new Set<string>()
  #lastDueAt = Number.NEGATIVE_INFINITY

  /**
   * Whether the store should hold back a failing key's messages, and grant only one at a time as a test. Those messages
   * still count as ready, which keeps a source with `until: 'empty'` open. So they are held back from the start, and
   * only for five minutes unless the backlog is large.
   */
  closesKey(failingMs: number): boolean {
    return failingMs <= GONE_AFTER_MS || this.#backlog.size >= LARGE_BACKLOG
  }

  onRefused(root: StoreClaim, service: Service, delayMs: number, lanes: number): void {
    const { claim, queue } = root
    this.#lastDueAt = Math.max(this.#lastDueAt, queue.clock.now() + Math.min(delayMs, MAX_PROBE_WAIT_MS))
    if (this.#backlog.size >= LARGE_BACKLOG) this.awaitReturns(root)
    else if (claim.key === undefined && service.isDown)
      this.awaitReturns(root, Number(service.failingSince) + patienceMs(service.failures, lanes))
    else if ((claim.keyOutage?.failures ?? 0) > 1) this.#backlog.add(claim.id)
  }

  onSuccess({ claim }: StoreClaim): void {
    this.#backlog.delete(claim.id)
  }

  /**
   * Keeps the source open until the last delayed message is due, but not past `latestAt`. It adds a margin, because a
   * requeue takes time to reach the store.
   */
  awaitReturns({ workload }: StoreClaim, latestAt = Number.POSITIVE_INFINITY): void {
    const until = Math.min(latestAt, this.#lastDueAt + 2 * FIRST_WAIT_MS)
    workload.expectsReturnsUntil = Math.max(workload.expectsReturnsUntil, until)
  }
}

/**
 * How long a source with `until: 'empty'` stays open for failing messages without a key. With a concurrency of 8, that
 * is 3 s for 20 messages, 20 s for 40, and 12 minutes for 200.
 */
function patienceMs(messages: number, lanes: number): number {
  const longestMs = Math.max(FIRST_WAIT_MS, MAX_PROBE_WAIT_MS / lanes)
  return messages * Math.min(longestMs, SEARCH_STEP_MS * (messages / lanes) ** 2)
}
