/**
 * An *offer* is a delivery or a batch that an RxJS operator has got. It stays claimed until it is settled, or until the
 * operator that has it ends.
 */
import type { Subscription } from 'rxjs'
import type { Deliveries } from '../../claim/delivery.js'
import type { HeldClaim } from '../../claim/held-claim.js'
import type { Verdict } from '../../source/border.js'

/** A box that has got an offer. See `box.ts`. */
export interface Place {
  /** Closes when the offer may have lost its way out. Unless `isPatient`, an idle box that has lost its input holds nothing. */
  holder(isPatient: boolean): Subscription | undefined
  /** Nothing in the box or downstream of it can hold a delivery that has not come out. */
  readonly hasLostDeliveries: boolean
  /** The box keeps its values, and only more values or the end of its input can move them on. */
  readonly awaitsInput: boolean
}

/** The `Offers` that has made an offer. */
interface Maker {
  expectReaders(): void
  onBegan(offer: Offer, by?: 'handle'): void
  onBuffer(members: readonly Offer[]): void
  onHandlerSettling(): void
  onHandlerEnded(isCancelled: boolean, wasSettling: boolean): void
  onThrown(offer: Offer, deliveries: Deliveries, error: unknown): Verdict
  onResubscribed(): void
  warnIfLost(offer: Offer): void
  refuseIfLost(offer: Offer): void
}

export class Offer {
  /** Several, if it has taken several ways or has come out of another box than it went into. */
  readonly places: Place[] = []
  /** It has left its first box. */
  hasMoved = false

  /** `number` counts the offers of one maker, from 1. */
  constructor(
    readonly claims: readonly HeldClaim[],
    readonly isBatch: boolean,
    readonly number: number,
    readonly offers: Maker,
  ) {}

  get isLost(): boolean {
    return this.places.length > 0 && this.places.every(({ hasLostDeliveries }) => hasLostDeliveries)
  }

  get awaitsInput(): boolean {
    return this.places.length > 0 && this.places.every(({ awaitsInput }) => awaitsInput)
  }

  /** Without `from`, a flow has emitted the offer. */
  moveTo(place: Place, from = this.places.at(-1)): void {
    const index = from ? this.places.indexOf(from) : -1
    this.hasMoved ||= this.places.length > 0
    if (index >= 0) this.places[index] = place
    else if (!this.places.includes(place)) this.places.push(place)
  }
}

/** An offer outlasts its settlement, because under `autoAck` a call of `handle` may begin after that. */
export function offerOf(held: HeldClaim): Offer | undefined {
  return held.offer
}

/** A lane, a loop or `handle` takes a value with these deliveries. Returns their offers. */
export function beginOffers(value: unknown, deliveries: Deliveries, by?: 'handle'): Offer[] {
  const begun = offersIn(deliveries)
  if (Array.isArray(value)) for (const maker of new Set(begun.map(({ offers }) => offers))) maker.onBuffer(begun)
  for (const offer of begun) offer.offers.onBegan(offer, by)
  return begun
}

export function offersIn(deliveries: Deliveries): Offer[] {
  return deliveries.map(({ held }) => offerOf(held)).filter((offer) => offer !== undefined)
}
