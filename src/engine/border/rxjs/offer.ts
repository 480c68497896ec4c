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

/**
 * The `Offers` instance that has pushed a message into an RxJS operator, without the methods that depend on its value
 * type.
 */
type Maker = Omit<Offers<unknown>, keyof Reader<unknown>>

export class Offer {
  readonly claims: readonly HeldClaim[]
  readonly isBatch: boolean
  readonly number: number
  readonly offers: Maker
  /**
   * The RxJS operators that may hold this message now. There are several if the message has taken several paths, or has
   * come out of a different operator than the one it entered.
   */
  readonly places: Box[] = []
  /** `true` once the message has left the first RxJS operator that it entered. */
  hasMoved = false

  /** `number` counts the messages or batches that the source has pushed into RxJS, starting at 1. */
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
   * Records that the message has moved from the RxJS operator `from` to the operator `place`. Omit `from` if the
   * message comes from a Millrace flow.
   */
  moveTo(place: Box, from = this.places.at(-1)): void {
    const index = from ? this.places.indexOf(from) : -1
    this.hasMoved ||= this.places.length > 0
    if (index >= 0) this.places[index] = place
    else if (!this.places.includes(place)) this.places.push(place)
  }
}

/**
 * Call it when a handler or a loop takes a value that has passed through RxJS operators. Tells the sources of its
 * messages that work on them has begun, and returns the `Offer` that tracks each message.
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
