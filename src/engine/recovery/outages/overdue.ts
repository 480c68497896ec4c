/**
 * The option `maxMs`. A restart forgets since when a message fails, unless the store has marked that message. A wait in a lane,
 * an earlier release and some drivers leave no mark. The start then comes from the message's log, or else from its count of deliveries.
 */
import { DEFAULT_MAX_OUTAGE_MS } from '../../../contract/api/outage.ts'
import { PARKED_HEADER, wantsReport } from '../../../contract/reserved/names.ts'
import { RecentMap } from '../../async/recent-map.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'
import { waitStartOf } from '../../store/stored-wait.ts'
import { FIRST_WAIT_MS, MAX_PROBE_WAIT_MS, spread } from './waits.ts'

export class Overdue {
  readonly maxMs: number
  /** The start of each message's outage, by its id and arrival. Infinite until the store has answered. */
  readonly #loggedSince = new RecentMap<string, number>()

  constructor(maxMs = DEFAULT_MAX_OUTAGE_MS) {
    this.maxMs = maxMs
  }

  /** Begins to read the log, so that the answer is there when the next call fails. */
  prepare(root: StoreClaim): void {
    this.leftMsOf(root, Number.POSITIVE_INFINITY)
  }

  /** How much longer a message may surely wait for its service. `since` is when that service began to fail. */
  leftMsOf(root: StoreClaim, since: number): number {
    const { claim, queue } = root
    const now = queue.clock.now()
    const parkedSince = parkedSinceOf(root)
    if (parkedSince > 0) return this.maxMs - (now - parkedSince)
    // Some brokers give no times.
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

/** A bounded map replaces an input that gives up its slot with a copy. A header of the copy keeps the start of the input's outage. */
function parkedSinceOf({ claim, lease }: StoreClaim): number {
  return wantsReport(claim) && !claim.cursor && !lease.hasAdvanced ? Number(claim.headers?.[PARKED_HEADER] ?? 0) : 0
}

/** How often the message has gone back without costing an attempt, in any process. */
export function returnsOf({ claim }: StoreClaim): number {
  return claim.deliveryCount - claim.attempt
}
