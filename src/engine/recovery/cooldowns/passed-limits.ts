/**
 * Finds the `rateLimit` operators that apply to a call of a user's function: those that the message has passed since
 * the previous stage (an operator with its own concurrency), or else since its source. If the call throws a
 * `RetryAfter`, these are the limits that may be paused.
 */

import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import type { RateCharge } from '../../delivery/passage.ts'

/**
 * Returns the rate limits that apply to the current call of these deliveries, each with the deliveries that have passed
 * it.
 */
export function limitsOf(members: Deliveries): ReadonlyMap<RateCharge, Deliveries> {
  const limits = new Map<RateCharge, AnyDelivery[]>()
  for (const member of members)
    for (const limit of member.passage.charges ?? [])
      if (limit.payer === undefined || limit.payer === member.held.step) limits.getOrInsert(limit, []).push(member)
  return limits
}
