/**
 * Implements the option `maxMs` of `outlastOutages`: computes how much longer a message may wait for its service.
 *
 * That needs the time at which the message began to fail, which must survive a restart of the worker. Usually the store
 * records that time when the message is requeued. The record is missing if the message waited inside the worker, was
 * requeued by an earlier Millrace version, or is on a driver without such records. The time is then read from the
 * message's log, or else estimated from its delivery count.
 */
import { DEFAULT_MAX_OUTAGE_MS } from '../../../contract/api/outage.ts'
import { PARKED_HEADER, wantsReport } from '../../../contract/reserved/names.ts'
import { RecentMap } from '../../async/recent-map.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'
import { waitStartOf } from '../../store/stored-wait.ts'
import { FIRST_WAIT_MS, MAX_PROBE_WAIT_MS, spread } from './waits.ts'

export class Overdue {
  readonly maxMs: number
  /**
   * The start of each message's outage according to its log, by queue, id and enqueue time. `Infinity` until the store
   * has answered.
   */
  readonly #loggedSince = new RecentMap<string, number>()

  constructor(maxMs = DEFAULT_MAX_OUTAGE_MS) {
    this.maxMs = maxMs
  }

  /**
   * Starts to read from the message's log since when it has been waiting for an outage, if that will be needed. The
   * answer is then ready when the next call fails.
   */
  prepare(root: StoreClaim): void {
    this.leftMsOf(root, Number.POSITIVE_INFINITY)
  }

  /**
   * Returns how much longer the message may wait for its service before `maxMs` is reached. `since` is when that
   * service began to fail.
   */
  leftMsOf(root: StoreClaim, since: number): number {
    const { claim, queue } = root
    const now = queue.clock.now()
    const parkedSince = parkedSinceOf(root)
    if (parkedSince > 0) return this.maxMs - (now - parkedSince)
    // Some brokers give no enqueue time.
    const ageMs = Number.isNaN(claim.enqueuedAt) ? Number.POSITIVE_INFINITY : now - claim.enqueuedAt
    return this.maxMs - (ageMs < this.maxMs ? ageMs : Math.max(now - since, this.#unmarkedMsOf(root, now)))
  }

  #unmarkedMsOf(root: StoreClaim, now: number): number {
    const returns = returnsOf(root)
    if (returns > 0 && root.queue.backend.features.history) return now - this.#readLog(root)
    return root.claim.outage ? 0 : returns * spread(Math.min(returns * FIRST_WAIT_MS, MAX_PROBE_WAIT_MS), 1)
  }

  #readLog({ claim: { id, enqueuedAt }, queue }: StoreClaim): number {
    const name = JSON.stringify([queue.name, id, enqueuedAt])
    const known = this.#loggedSince.get(name)
    if (known !== undefined) return known
    this.#loggedSince.set(name, Number.POSITIVE_INFINITY)
    queue
      .request((driver) => driver.inspect(id))
      .then(
        (message) => this.#loggedSince.set(name, waitStartOf(message?.log)),
        () => this.#loggedSince.delete(name),
      )
    return Number.POSITIVE_INFINITY
  }
}

/**
 * For a message that is one input of a workflow's `map`: returns when its outage began, or 0 if that is not recorded.
 * If the `map` has limited concurrency, a waiting input gives up its slot, and its message is replaced with a copy. A
 * header of that copy keeps the start of the outage.
 */
function parkedSinceOf({ claim, lease }: StoreClaim): number {
  return wantsReport(claim) && !claim.cursor && !lease.hasAdvanced ? Number(claim.headers?.[PARKED_HEADER] ?? 0) : 0
}

/** How often the message has returned to its queue without using an attempt, in any process. */
export function returnsOf({ claim }: StoreClaim): number {
  return claim.deliveryCount - claim.attempt
}
