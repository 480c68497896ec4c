/**
 * An *offer* is a delivery or a batch that an RxJS operator has got. It stays claimed until it is settled, or until the
 * operator that has it ends.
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
  /** Several, if it has taken several ways or has come out of another box than it went into. */
  readonly places: Box[] = []
  /** It has left its first box. */
  hasMoved = false

  /** `number` counts the offers of one maker, from 1. */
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

  /** Without `from`, a flow has emitted the offer. */
  moveTo(place: Box, from = this.places.at(-1)): void {
    const index = from ? this.places.indexOf(from) : -1
    this.hasMoved ||= this.places.length > 0
    if (index >= 0) this.places[index] = place
    else if (!this.places.includes(place)) this.places.push(place)
  }
}

/** A lane, a loop or `handle` takes a value with these deliveries. Returns their offers. */
export function beginOffers(value: unknown, deliveries: Deliveries, by?: 'handle'): Offer[] {
  const begun = offersIn(deliveries)
  if (Array.isArray(value)) for (const maker of new Set(begun.map(({ offers }) => offers))) maker.onBuffer(begun)
  for (const offer of begun) offer.offers.onBegan(offer, by)
  return begun
}

export function offersIn(deliveries: Deliveries): Offer[] {
  return deliveries.map(({ held }) => held.offer).filter((offer) => offer !== undefined)
}
