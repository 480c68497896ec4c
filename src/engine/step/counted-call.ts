/**
 * Tells the meter of a step how one call has ended. A step has a meter while its sink makes reports.
 */

import { cooldownMsOf } from '../../contract/checks.js'
import type { Deliveries } from '../claim/delivery.js'
import type { HeldClaim } from '../claim/held-claim.js'
import { indexesOf } from '../claim/place.js'
import type { LaneTimer } from '../observe/meter.js'
import type { CallEnd } from './call-end.js'
import type { TimeLimit } from './time-limit.js'

/** A step recognises the repeats of at least this many of the latest messages that it has left unacked. */
const REMEMBERED = 10_000

/** Returns the function to run at the end of the call. `isRepeat`: the lane has called these members before. */
export function countCall(
  timer: LaneTimer,
  members: Deliveries,
  limit: TimeLimit | undefined,
  isRepeat: boolean,
): (end: CallEnd) => void {
  timer.meter.visits ??= new Visits()
  const { outcomes, visits } = timer.meter
  outcomes.timeoutMs = limit?.timeoutMs
  let repeated = 0
  for (const { held } of members) if (isRepeat || visits.isRepeat(held)) repeated += 1
  outcomes.onCall(members.length || 1, repeated)
  timer.beginCall()
  return ({ as, succeeded, errors }) => {
    // An acked message never returns. To remember each one would cost more than all the rest of a report.
    for (const { held, root } of members) if (root.endedAs !== 'acked') visits.add(held)
    // `../failure/cooldowns/refusal.ts` counts a `RetryAfter`.
    for (const error of errors)
      if (cooldownMsOf(error) === undefined)
        outcomes.onFailed(1, error, { isTimeout: limit?.error !== undefined, claim: members[0]?.held.claim })
    const count = members.length > 0 ? succeeded.length : Number(as === 'succeeded')
    outcomes.onSucceeded(count)
    if (count > 0) outcomes.onTimed(count, timer.callMs)
  }
}

/** How far the deliveries of one message have come in a step: the index of the last part, or 0 for a whole message. */
interface Visit {
  deliveryCount: number
  reached: number
  reachedBefore: number
}

/** The latest messages of a step. A redelivery alone is no repeat: the earlier delivery may have ended upstream. */
export class Visits {
  #young = new Map<string, Visit>()
  #old = new Map<string, Visit>()

  isRepeat(held: HeldClaim): boolean {
    const { id, deliveryCount } = held.claim
    const visit = deliveryCount > 1 && this.#find(id)
    if (!visit || deliveryCount < visit.deliveryCount) return false
    const [index = 0] = indexesOf(held)
    return index <= (deliveryCount === visit.deliveryCount ? visit.reachedBefore : visit.reached)
  }

  add(held: HeldClaim): void {
    const { id, deliveryCount } = held.claim
    const [index = 0] = indexesOf(held)
    const visit = this.#find(id) ?? { deliveryCount, reached: -1, reachedBefore: -1 }
    // With a lower count, a new message has taken the id.
    if (deliveryCount < visit.deliveryCount) visit.reached = -1
    if (deliveryCount !== visit.deliveryCount) visit.reachedBefore = visit.reached
    visit.deliveryCount = deliveryCount
    visit.reached = Math.max(visit.reached, index)
    if (this.#young.size >= REMEMBERED) [this.#old, this.#young] = [this.#young, new Map()]
    this.#young.set(id, visit)
  }

  #find(id: string): Visit | undefined {
    return this.#young.get(id) ?? this.#old.get(id)
  }
}
