/**
 * The `rateLimit` operators that a delivery has passed, as a `RetryAfter` sees them.
 */
import type { AnyDelivery, Deliveries } from '../claims/delivery.js'

/** One limit, for the key of one delivery or batch. */
export interface PassedLimit {
  readonly key: string | undefined
  readonly isShared: boolean
  /** The step whose calls the limit counts. `undefined` until a stage or a handler gets the delivery. */
  readonly payer: object | undefined
  /** The end of its cooldown. It may have passed. */
  coolsUntil(): number
  coolDown(ms: number): void
  endCooldown(): void
}

/** The limits of the call that works on these deliveries now, each with its members. */
export function limitsOf(members: Deliveries): ReadonlyMap<PassedLimit, Deliveries> {
  const limits = new Map<PassedLimit, AnyDelivery[]>()
  for (const member of members)
    for (const limit of (member.passage.charges ?? []) as readonly PassedLimit[])
      if (limit.payer === undefined || limit.payer === member.held.step)
        (limits.get(limit) ?? limits.set(limit, []).get(limit))?.push(member)
  return limits
}
