/**
 * Tracks the unanswered requests by which the sources upstream of a `oneAtATime` claim messages from the store.
 *
 * When a message is released back to its queue, such a request may still return a later message of the same key, which
 * would then run first. So `key-sequencer.ts` waits for these requests after a release. The class implements
 * `ClaimThrottle` only to observe the requests, and never limits them.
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
