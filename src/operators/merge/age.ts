/**
 * Estimates since when the next message of a source has waited, without claiming it. A queue delivers by arrival, so its next message is no
 * older than its last. Claims to look at would not help: a window of claimed messages would fill with bulk, and then reorder nothing.
 */
import { claimedAtOf } from '../../contract/runtime/clock.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import { hasReturnedOften } from '../../engine/claim/repeats.ts'

export class Age {
  #since: number | undefined
  #wasEmpty = false

  /**
   * By the clock of this process. `undefined` before the first answer. It never goes back, because a retry or a delayed message was
   * enqueued long before it became ready.
   */
  get since(): number | undefined {
    return this.#since
  }

  onAnswer(requested: number, granted: readonly HeldClaim[], now: number): void {
    this.#wasEmpty = granted.length < requested
    const last = this.#wasEmpty ? undefined : granted.findLast(showsAge)?.claim
    // A difference, because the store has a clock of its own. It is `NaN` if a broker keeps no times.
    const waitedMs = last ? Math.max(0, claimedAtOf(last) - last.enqueuedAt) || 0 : 0
    this.#since = Math.max(this.#since ?? Number.NEGATIVE_INFINITY, now - waitedMs)
  }

  /** The source wants to claim. If it was empty, a message has just arrived. */
  onReady(now: number): void {
    if (this.#wasEmpty) this.#since = now
    this.#wasEmpty = false
  }
}

/** A message that keeps coming back would make its source the oldest for as long as it lives. */
function showsAge(held: HeldClaim): boolean {
  return !held.claim.outage && !hasReturnedOften(held)
}
