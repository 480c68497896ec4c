/**
 * Knows the claims that are on their way to a `oneAtATime`. It is a throttle that admits everything.
 */
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import type { Claimant, ClaimThrottle } from '../../engine/source/throttles.ts'

export class OpenClaims implements ClaimThrottle {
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

  /** Fulfils when the claims that are on their way now have their answers. `undefined` if there is none. */
  whenAnswered(): Promise<unknown> | undefined {
    return this.#answers.size === 0 ? undefined : Promise.all([...this.#answers.values()].map(({ promise }) => promise))
  }
}
