/**
 * Tracks the claim requests to the store that are still unanswered upstream of a `oneAtATime`. After a release,
 * `key-sequencer.ts` waits for them, because they may return later messages of the released key. The class registers as
 * a `ClaimThrottle` only to observe claims, and never limits them.
 */
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import type { Claimant, ClaimThrottle } from '../../engine/source/throttles.ts'

export class PendingClaimRequests implements ClaimThrottle {
  readonly #answers = new Map<Claimant, PromiseWithResolvers<void>>()

  admit(_claimant: Claimant, wanted: number): number {
    return wanted
  }

  onClaim(_requested: number, claimant: Claimant): void {
    if (!this.#answers.has(claimant)) this.#answers.set(claimant, Promise.withResolvers<void>())
  }

  onAnswer(_requested: number, _granted: readonly HeldClaim[], claimant: Claimant): void {
    this.#answers.get(claimant)?.resolve()
    this.#answers.delete(claimant)
  }

  /** Resolves when all currently pending claim requests are answered. Returns `undefined` if none is pending. */
  whenAnswered(): Promise<unknown> | undefined {
    return this.#answers.size === 0 ? undefined : Promise.all([...this.#answers.values()].map(({ promise }) => promise))
  }
}
