/**
 * Decides where work waits out an outage. It waits in its store, unless a release would repeat finished stages.
 *
 * After `delivery.fail`, in a loop and in `through`, Millrace cannot repeat the call, so the message always goes back.
 */
import type { AnyDelivery } from '../claims/delivery.js'
import { isFresh, repeatsStages } from '../claims/lost-work.js'
import { MAX_SHORT_WAIT_MS } from '../cooldowns/rules.js'

/** One message or part whose service fails. */
export interface OutageCase {
  readonly delivery: AnyDelivery
  /** At its next call: how long the outage will have lasted, and how long this claim will have waited in its lane. */
  readonly outageMs: number
  readonly inLaneMs: number
  /** The payload may be at fault, and only a call for another message can show that. */
  readonly needsEvidence: boolean
  /** Other messages cannot use this lane, or may borrow it during the wait. */
  readonly blocksNobody: boolean
  /** At most half of the lanes would wait. */
  readonly hasSpareLane: boolean
}

export function staysInLane({
  delivery,
  outageMs,
  inLaneMs,
  needsEvidence,
  blocksNobody,
  hasSpareLane,
}: OutageCase): boolean {
  if (isFresh(delivery) || inLaneMs >= delivery.held.options.maxLeaseMs) return false
  if (outageMs <= MAX_SHORT_WAIT_MS) return true
  return repeatsStages(delivery) && !needsEvidence && (blocksNobody || hasSpareLane)
}
