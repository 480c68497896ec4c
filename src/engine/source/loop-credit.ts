/**
 * Limits how many unsettled deliveries a `for await` loop may hold, because a loop can request the next delivery
 * without settling the previous one.
 *
 * A source with the option `credit` has its own limit. All other sources of the loop share the default limit.
 */
import { YoungSet } from '../async/young-set.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { BlockedClaimants, type Claimant, type ClaimThrottle } from './throttles.ts'

/** How many unsettled deliveries user code may hold, unless the source's option `credit` sets another limit. */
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

  /**
   * Blocks all further claims when the loop exits. The loop fails its unsettled deliveries before it stops its
   * consumers. That frees capacity, for which an upstream operator would otherwise claim new messages.
   */
  close(): void {
    for (const credit of [this.#shared, ...this.#own]) credit.isClosed = true
  }

  /** Call it when the loop requests a value. `unsettled` is the number of deliveries that it has not settled yet. */
  onNext(unsettled: number): void {
    // Lift the default limit while everything is settled, so that the loop can receive a batch of any size.
    this.#shared.setWaived(unsettled === 0)
    for (const credit of [this.#shared, ...this.#own]) if (unsettled >= credit.limit) credit.warnIfUsedUp()
  }
}

class Credit implements ClaimThrottle {
  readonly limit: number
  isClosed = false
  readonly #claims = new YoungSet<HeldClaim>()
  /** The total number of messages that the claim requests in flight have asked for. */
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
