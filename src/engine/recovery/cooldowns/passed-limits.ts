/**
 * The `rateLimit` operators that a delivery has passed, as a `RetryAfter` sees them.
 */

import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import type { RateCharge } from '../../delivery/passage.ts'

/** The limits of the call that works on these deliveries now, each with its members. */
export function limitsOf(members: Deliveries): ReadonlyMap<RateCharge, Deliveries> {
  const limits = new Map<RateCharge, AnyDelivery[]>()
  for (const member of members)
    for (const limit of member.passage.charges ?? [])
      if (limit.payer === undefined || limit.payer === member.held.step) limits.getOrInsert(limit, []).push(member)
  return limits
}
