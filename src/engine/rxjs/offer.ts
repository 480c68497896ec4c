/**
 * An *offer* is a delivery or a batch that an RxJS operator has got. This file finds the offer of a delivery.
 */
import type { Subscriber } from 'rxjs'
import type { Deliveries } from '../claims/delivery.js'
import type { HeldClaim } from '../claims/held-claim.js'

export interface Offer {
  readonly claims: readonly HeldClaim[]
  /** Counts the offers of its `Offers`, from 1. */
  readonly number: number
  /** The last subscriber that has got the offer, and the subscribers downstream of that one. */
  chain: readonly Subscriber<unknown>[]
  /** The `Offers` that has made this offer. */
  readonly offers: {
    readonly ackedBuffers: { add(held: HeldClaim, chain: readonly Subscriber<unknown>[]): void }
    onBegan(offer: Offer): void
    warnIfAckedFarAhead(offer: Offer): void
    onHandlerBegan(offer: Offer, subscriber: Subscriber<unknown>): void
    onHandlerEnded(isCancelled: boolean): void
    onThrown(offer: Offer, deliveries: Deliveries, error: unknown): void
  }
}

/** An offer outlasts its settlement, because under `autoAck` a call of `handle` may begin after that. */
export function offerOf(held: HeldClaim): Offer | undefined {
  return held.offer as Offer | undefined
}

export function offersIn(deliveries: Deliveries): Offer[] {
  return deliveries.map(({ held }) => offerOf(held)).filter((offer) => offer !== undefined)
}
