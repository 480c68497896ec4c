/**
 * An outage in a branch of `route` or `broadcast`. Skip this file for other pipelines.
 *
 * The mail branch is down, and the PDF branch is healthy. Only the router knows which branch a message takes. So the mail branch closes
 * no key, slows no claims, and paces no call upstream. It holds back only the messages that have reached it before.
 */
import { RecentMap } from '../../async/recent-map.js'
import type { AnyDelivery } from '../../claims/delivery.js'
import type { HeldClaim } from '../../claims/held-claim.js'
import { repeatsStages } from '../../claims/lost-work.js'
import { PartClaim } from '../../claims/part-claim.js'

/** A branch of a `broadcast` keeps all its lanes for this long. After that, it looks for a healthy key behind those that are down. */
const MAX_BROADCAST_STOP_MS = 900_000

/** Remembers the messages that have paid for a stage, and then met the outage. When they return, they wait upstream of that stage. */
export class Branch {
  readonly #waiting = new RecentMap<string, true>()

  onWait(delivery: AnyDelivery): void {
    if (repeatsStages(delivery)) this.#waiting.set(delivery.id, true)
  }

  onSuccess({ id }: AnyDelivery): void {
    this.#waiting.delete(id)
  }

  expects({ id }: AnyDelivery): boolean {
    return this.#waiting.has(id)
  }
}

/** A `broadcast` gives each branch a copy of the message. */
export function isBroadcastCopy(held: HeldClaim): boolean {
  return held instanceof PartClaim && held.index >= 0 && !held.isItem
}

interface BranchOutage {
  /** How long the outage will have lasted at the next call. */
  readonly ms: number
  readonly hasSuccess: boolean
  readonly lendsLanes: boolean
}

/**
 * One branch of a `broadcast` saves each order, and the other fails to index any. Each release would save an order again, for the whole
 * backlog and in each round. So the failing branch keeps its lanes, which stops the pipeline.
 */
export function stopsBroadcast({ held, key }: AnyDelivery, { ms, hasSuccess, lendsLanes }: BranchOutage): boolean {
  const blocksOtherKeys = key !== undefined && !lendsLanes
  return isBroadcastCopy(held) && !blocksOtherKeys && !hasSuccess && ms < MAX_BROADCAST_STOP_MS
}
