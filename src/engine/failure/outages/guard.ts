/**
 * The seam for a failure policy that also holds calls back, and lets them wait in their lane. A delivery brings its guard along.
 */
import type { AnyDelivery, Deliveries } from '../../claim/delivery.js'
import type { CallingStep } from '../../claim/step-name.js'
import type { OutageDelay } from '../policies.js'
import type { Symptom } from '../symptoms/symptoms.js'

/** Ends a delivery with `settle`, and resolves when it has ended. */
export type GoBack = (delivery: AnyDelivery, settle: () => Promise<unknown>, error?: unknown) => Promise<unknown>

/** `../../claim` knows such a policy only as an `OutagePolicy`. This seam is a class, so that `guardOf` can recognise it. */
export abstract class Guard {
  /** Whether calls for this delivery may have to wait. If not, the lane needs no guard. */
  abstract isTroubled(delivery: AnyDelivery): boolean
  abstract guardLane(step: CallingStep, goBack: GoBack): LaneGuard
  /** A call has succeeded for this delivery, as `call-end.ts` judges. */
  abstract onReturned(delivery: AnyDelivery, step: CallingStep): void
  /** The function has put its message back without an attempt, as polling does. */
  abstract onPostponed(delivery: AnyDelivery, step: CallingStep): void
  abstract symptomOf(delivery: AnyDelivery, error: unknown): Symptom | undefined
  abstract byService(members: Deliveries): Deliveries[]
}

/** Guards the work on one value. */
export interface LaneGuard {
  readonly staying: Deliveries
  /** Returns the members whose call may begin now. */
  admit(members: Deliveries): Deliveries
  /** The member's call has failed, and costs no attempt. */
  onOutage(member: AnyDelivery, error: unknown, delay: OutageDelay): void
  /** Resolves when the members that stay may ask again. */
  nextRound(): Promise<Deliveries>
}

export function guardOf(delivery: AnyDelivery | undefined): Guard | undefined {
  const policy = delivery?.policies.outages
  return policy instanceof Guard ? policy : undefined
}

/** For a place that has no lane: sends a message back to its store, if a step on its way would hold that message back. */
export function trySendBack(delivery: AnyDelivery, guard = guardOf(delivery)): boolean {
  if (!guard?.isTroubled(delivery)) return false
  const goBack: GoBack = ({ held }, settle) => settle().catch((error) => held.reporter.onError(error))
  return guard.guardLane({ name: undefined, stage: undefined }, goBack).admit([delivery]).length === 0
}
