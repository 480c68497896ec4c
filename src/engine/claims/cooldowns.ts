/**
 * The cooldowns of one consumer. After a `RetryAfter`, the store holds back the messages of the key, or of the queue. It cannot
 * hold back those that are claimed already, or on their way.
 */
import type { Clock } from '../../contract/clock.js'

export class Cooldowns<Claim extends object> {
  /** The cooldowns that the store has not confirmed, by their causes. */
  readonly #unconfirmed = new Map<Claim, (other: Claim) => void>()
  /** Made at the first cooldown, so that other consumers pay for no look-up. */
  #ends: WeakMap<Claim, number> | undefined

  constructor(readonly claims: Iterable<Claim>) {}

  begin(cause: Claim, until: number, isAffected: (other: Claim) => boolean): void {
    this.#ends ??= new WeakMap()
    const ends = this.#ends
    const coolDown = (other: Claim): void => {
      if (isAffected(other)) ends.set(other, Math.max(ends.get(other) ?? 0, until))
    }
    for (const claim of this.claims) coolDown(claim)
    this.#unconfirmed.set(cause, coolDown)
  }

  holdBack(claim: Claim, clock: Clock): boolean {
    const until = this.#ends?.get(claim)
    return until !== undefined && clock.now() < until
  }

  onClaimed(claim: Claim): void {
    if (this.#ends) for (const coolDown of this.#unconfirmed.values()) coolDown(claim)
  }

  onClaimEnded(claim: Claim): void {
    if (this.#ends) this.#unconfirmed.delete(claim)
  }
}
