/**
 * Decides how many claimed messages an operator may buffer under the option `prefetch`, and which ones.
 *
 * After a crash, the store counts an attempt for every claimed message, because it cannot know which handlers had
 * started. So a message is prefetched only if its lease has never expired, and it has attempts to spare. Any other
 * message is claimed only when a concurrency slot is free for it, as without `prefetch`.
 */
import { integer } from '../../contract/validation/check-options.ts'
import { retriesOfClaim } from '../claim/attempts.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { obstacleOf } from '../source/prefetch-obstacle.ts'
import { LOST_LEASES } from '../source/quarantine.ts'

export const prefetchRule = integer(0, 10_000)

export class Prefetch {
  /**
   * `true` if an upstream `merge` reserves concurrency slots for one of its sources. That turns the prefetch off,
   * because a prefetched message of another source would take a reserved slot.
   */
  hasReserve = false
  #max: number
  /**
   * The current size of the prefetch. It starts at 0, because the queue's settings may forbid a prefetch, and they are
   * known only after the first claim.
   */
  #size = 0
  #wasSuspended = false

  constructor(max: number) {
    this.#max = max
  }

  /** How many messages or batches may be prefetched now, in addition to one for each concurrency slot. */
  get size(): number {
    return this.#size
  }

  /**
   * Returns whether these messages may wait in the prefetch buffer. If not, also shrinks the prefetch to 0, so that
   * they are next claimed only when a concurrency slot is free.
   */
  allow(claims: readonly HeldClaim[]): boolean {
    for (const held of claims) if (this.#max > 0) this.#checkSettings(held)
    if (this.#max > 0 && claims.every(canAffordCrash)) return true
    this.suspend()
    return false
  }

  suspend(): void {
    this.#size = 0
    this.#wasSuspended = true
  }

  /**
   * Raises the prefetch to its maximum. If it was ever suspended, raises it by only one. Otherwise the whole buffer
   * would be claimed and released again for each message that may not be prefetched.
   */
  grow(): void {
    this.#size = this.#wasSuspended ? Math.min(this.#size + 1, this.#max) : this.#max
  }

  #checkSettings(held: HeldClaim): void {
    const why = this.hasReserve ? 'reserve' : obstacleOf(held)
    if (!why) return
    this.#max = 0
    held.reporter.emit({ type: 'prefetch-off', why })
  }
}

/**
 * Whether a message can safely wait in a buffer. A waiting message loses an attempt whenever another handler crashes
 * the worker. Only after `LOST_LEASES` crashes does it run alone, so it needs at least that many spare attempts.
 */
export function canAffordCrash(held: HeldClaim): boolean {
  const { lostLeases, attempt } = held.claim
  return !lostLeases && attempt + LOST_LEASES <= retriesOfClaim(held).attempts
}
