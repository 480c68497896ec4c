/**
 * Tracks one *offer*: a claimed message, or a batch of them, that a source has pushed into an RxJS operator. It records
 * which operators currently hold the message, so that `offers.ts` can tell whether the message is still on its way or
 * was dropped. The message stays claimed until it is settled, or until those operators end.
 */

import type { Reader } from '../../async/reader.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { Deliveries } from '../../delivery/delivery.ts'
import type { Box } from './box.ts'
import type { Offers } from './offers.ts'

/** The `Offers` that has made an offer, whatever the type of its values. */
type Maker = Omit<Offers<unknown>, keyof Reader<unknown>>

export class Offer {
  readonly claims: readonly HeldClaim[]
  readonly isBatch: boolean
  readonly number: number
  readonly offers: Maker
  /**
   * The operators that may hold the offer. There are several if it has taken several paths, or has come out of another
   * box than it went into.
   */
  readonly places: Box[] = []
  /** `true` once the offer has left its first box. */
  hasMoved = false

  /** `number` is the offer's sequence number within its `Offers`, starting at 1. */
  constructor(claims: readonly HeldClaim[], isBatch: boolean, number: number, offers: Maker) {
    this.claims = claims
    this.isBatch = isBatch
    this.number = number
    this.offers = offers
  }

  get isLost(): boolean {
    return this.places.length > 0 && this.places.every(({ hasLostDeliveries }) => hasLostDeliveries)
  }

  get awaitsInput(): boolean {
    return this.places.length > 0 && this.places.every(({ awaitsInput }) => awaitsInput)
  }

  /**
   * Records that the offer has moved from the box `from` to the box `place`. Omit `from` if a flow has emitted the
   * offer.
   */
  moveTo(place: Box, from = this.places.at(-1)): void {
    const index = from ? this.places.indexOf(from) : -1
    this.hasMoved ||= this.places.length > 0
    if (index >= 0) this.places[index] = place
    else if (!this.places.includes(place)) this.places.push(place)
  }
}

/**
 * Call it when a lane, a loop or `handle` takes a value. Marks the offers of its deliveries as begun, and returns them.
 */
export function beginOffers(value: unknown, deliveries: Deliveries, by?: 'handle'): Offer[] {
  const begun = offersIn(deliveries)
  if (Array.isArray(value)) for (const maker of new Set(begun.map(({ offers }) => offers))) maker.onBuffer(begun)
  for (const offer of begun) offer.offers.onBegan(offer, by)
  return begun
}

export function offersIn(deliveries: Deliveries): Offer[] {
  return deliveries.map(({ held }) => held.offer).filter((offer) => offer !== undefined)
}
