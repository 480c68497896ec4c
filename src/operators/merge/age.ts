/**
 * Estimates how long the next message of one `merge` source has been waiting, for the `ageing` option. `merged.ts`
 * ranks the sources by it.
 *
 * A queue delivers in order of arrival, so its next message is no older than the last one claimed, whose age therefore
 * serves as the estimate. Claiming messages just to see their age would not help: the buffer of claimed messages would
 * fill with low-priority messages, and leave nothing to reorder.
 */
import { claimedAtOf } from '../../contract/runtime/clock.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import { hasReturnedOften } from '../../engine/claim/repeats.ts'

export class Age {
  #since: number | undefined
  #wasEmpty = false

  /**
   * The estimated time at which the source's next message began to wait, by this process's clock. `undefined` until the
   * first claim is answered.
   *
   * The value never decreases, because a retried or delayed message was enqueued long before it became ready.
   */
  get since(): number | undefined {
    return this.#since
  }

  onAnswer(requested: number, granted: readonly HeldClaim[], now: number): void {
    this.#wasEmpty = granted.length < requested
    const last = this.#wasEmpty ? undefined : granted.findLast(showsAge)?.claim
    // Subtract two timestamps of the store, because its clock may differ from ours. The result is `NaN` if a broker
    // provides no timestamps, and then counts as 0.
    const waitedMs = last ? Math.max(0, claimedAtOf(last) - last.enqueuedAt) || 0 : 0
    this.#since = Math.max(this.#since ?? Number.NEGATIVE_INFINITY, now - waitedMs)
  }

  /**
   * Called when the source wants to claim. If its queue was empty at the last claim, its next message has only just
   * arrived.
   */
  onReady(now: number): void {
    if (this.#wasEmpty) this.#since = now
    this.#wasEmpty = false
  }
}

/**
 * Returns whether a message may be used to estimate how long its queue's next message has waited. A message that keeps
 * returning to the queue may not, because it would make its source look the oldest for as long as it exists.
 */
function showsAge(held: HeldClaim): boolean {
  return !held.claim.outage && !hasReturnedOften(held)
}
