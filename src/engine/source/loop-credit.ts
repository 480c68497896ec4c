/**
 * Bounds the unsettled deliveries of a loop, which may ask for the next one without settling the last.
 *
 * A source with `credit` has a bound of its own. All other sources of the loop share one.
 */
import { YoungSet } from '../async/young-set.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { BlockedClaimants, type Claimant, type ClaimThrottle } from './throttles.ts'

/** How many deliveries user code may hold without the option `credit`. */
export const MAX_UNSETTLED = 1_000

export class LoopCredit {
  readonly #shared = new Credit(MAX_UNSETTLED)
  readonly #own: Credit[] = []

  throttleFor(credit: number | undefined): ClaimThrottle {
    if (credit === undefined) return this.#shared
    const own = new Credit(credit)
    this.#own.push(own)
    return own
  }

  /** The loop was left. It fails its deliveries before it stops its consumers, and a stage must claim nothing meanwhile. */
  close(): void {
    for (const credit of [this.#shared, ...this.#own]) credit.isClosed = true
  }

  /** The loop asks for a value, and has left so many deliveries unsettled. */
  onNext(unsettled: number): void {
    // A loop that settles each batch gets it whole, however large it is.
    this.#shared.setWaived(unsettled === 0)
    for (const credit of [this.#shared, ...this.#own]) if (unsettled >= credit.limit) credit.warnIfUsedUp()
  }
}

class Credit implements ClaimThrottle {
  readonly limit: number
  isClosed = false
  readonly #claims = new YoungSet<HeldClaim>()
  /** How many messages the unanswered claims may still grant. */
  #requested = 0
  #isWaived = false
  readonly #blocked = new BlockedClaimants()

  constructor(limit: number) {
    this.limit = limit
  }

  admit(claimant: Claimant, wanted: number): number {
    if (this.isClosed) return 0
    const room = this.#isWaived ? wanted : Math.max(0, this.limit - this.#requested - this.#claims.size)
    return this.#blocked.admit(claimant, wanted, room)
  }

  onClaim(requested: number): void {
    this.#requested += requested
  }

  onAnswer(requested: number, granted: readonly HeldClaim[]): void {
    this.#requested -= requested
    for (const held of granted) {
      this.#claims.add(held)
      void held.whenOver().then(() => {
        this.#claims.delete(held)
        this.#resume()
      })
    }
    if (granted.length < requested) this.#resume()
  }

  setWaived(isWaived: boolean): void {
    this.#isWaived = isWaived
    if (isWaived) this.#resume()
  }

  warnIfUsedUp(): void {
    const left = [...this.#claims].filter(({ isLeftAlone }) => isLeftAlone)
    if (left.length >= this.limit) left[0]?.reporter.emit({ type: 'held-back', why: 'unsettled', limit: this.limit })
  }

  #resume(): void {
    this.#blocked.resume()
  }
}
