/**
 * Finds the `rateLimit` operators that apply to a call: those between the call's step and the previous step. A
 * `RetryAfter` from that call may put them into a cooldown.
 */

import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import type { RateCharge } from '../../delivery/passage.ts'

/** Returns the rate limits that apply to the current call of these deliveries, each with the members that it covers. */
export function limitsOf(members: Deliveries): ReadonlyMap<RateCharge, Deliveries> {
  const limits = new Map<RateCharge, AnyDelivery[]>()
  for (const member of members)
    for (const limit of member.passage.charges ?? [])
      if (limit.payer === undefined || limit.payer === member.held.step) limits.getOrInsert(limit, []).push(member)
  return limits
}
