/**
 * Records one call of a user's function for the pipeline's performance report: how long it took, and how many of its
 * messages succeeded, failed or were repeats. `call-watch.ts` uses it only while such reports are enabled.
 */

import { cooldownMsOf } from '../../contract/errors/cooldown.ts'
import { indexesOf } from '../claim/place.ts'
import type { Deliveries } from '../delivery/delivery.ts'
import type { LaneTimer } from '../observe/meter.ts'
import { Visits } from '../observe/visits.ts'
import type { CallEnd } from './call-end.ts'
import type { TimeLimit } from './time-limit.ts'

/**
 * Records the start of a call for the performance report, and returns the function that records its end. `isRepeat` is
 * `true` if the user's function was already called with these messages in this delivery.
 */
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
  for (const { held } of members)
    if (isRepeat || (held.claim.deliveryCount > 1 && visits.isRepeat(held.claim, indexesOf(held)[0] ?? 0)))
      repeated += 1
  outcomes.onCall(members.length || 1, repeated)
  timer.beginCall()
  timer.held = members[0]?.held
  return ({ as, succeeded, errors }) => {
    timer.held = undefined
    // Remember the messages that may be delivered again, so that their next call is counted as a repeat. Skip acked
    // messages: they never return, and remembering them would cost more than all other measuring.
    for (const { held, root } of members) if (root.endedAs !== 'acked') visits.add(held.claim, indexesOf(held)[0] ?? 0)
    // A `RetryAfter` is not counted here, because `../recovery/cooldowns/refusal.ts` counts it.
    for (const error of errors)
      if (cooldownMsOf(error) === undefined)
        outcomes.onFailed(1, error, { isTimeout: limit?.error !== undefined, claim: members[0]?.held.claim })
    const count = members.length > 0 ? succeeded.length : Number(as === 'succeeded')
    outcomes.onSucceeded(count, countFirsts(succeeded))
    if (count > 0) outcomes.onTimed(count, timer.callMs)
  }
}

function countFirsts(members: Deliveries): number {
  let firsts = 0
  for (const { held } of members) if (held.claim.deliveryCount === 1) firsts += 1
  return firsts
}
