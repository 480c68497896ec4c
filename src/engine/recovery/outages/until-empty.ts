/**
 * Rule 7: a source with `until: 'empty'` ends when no message is ready, and a delayed message is not ready. A cron job must end although a
 * tenant is gone, but a backfill must outlast a restart of its database. So the source waits longer, the more messages wait.
 */
import type { StoreClaim } from '../../claim/store-claim.ts'
import type { Service } from './service.ts'
import { FIRST_WAIT_MS, GONE_AFTER_MS, MAX_PROBE_WAIT_MS, SEARCH_STEP_MS } from './waits.ts'

const LARGE_BACKLOG = 500

export class UntilEmpty {
  /** The ids of the refused messages that wait with others of their key. */
  readonly #backlog = new Set<string>()
  #lastDueAt = Number.NEGATIVE_INFINITY

  /** The backlog of a closed key stays ready, and keeps the source alive. So here a key closes at once, and opens after five minutes. */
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

  /** Keeps the source alive until the last delayed message is back, but not past `latestAt`. A requeue needs time to reach the store. */
  awaitReturns({ workload }: StoreClaim, latestAt = Number.POSITIVE_INFINITY): void {
    const until = Math.min(latestAt, this.#lastDueAt + 2 * FIRST_WAIT_MS)
    workload.expectsReturnsUntil = Math.max(workload.expectsReturnsUntil, until)
  }
}

/** With eight lanes, the source waits 3 s for 20 refused messages without a key, 20 s for 40, and 12 minutes for 200. */
function patienceMs(messages: number, lanes: number): number {
  const longestMs = Math.max(FIRST_WAIT_MS, MAX_PROBE_WAIT_MS / lanes)
  return messages * Math.min(longestMs, SEARCH_STEP_MS * (messages / lanes) ** 2)
}
