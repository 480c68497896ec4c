/**
 * Decides how many messages may wait for a lane, and which.
 *
 * After a crash, the store counts an attempt for each claim, because it cannot know which handlers have begun. So a message waits
 * only if it has lost no lease yet, and has attempts to spare. Any other message is claimed for a free lane, as without `prefetch`.
 */
import { integer } from '../../contract/validation/check-options.ts'
import { retriesOfClaim } from '../claim/attempts.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { obstacleOf } from '../source/prefetch-obstacle.ts'
import { LOST_LEASES } from '../source/quarantine.ts'

export const prefetchRule = integer(0, 10_000)

export class Prefetch {
  /** A `merge` reserves lanes for one of its sources. That turns the prefetch off, because a waiting message would take a reserved lane. */
  hasReserve = false
  #max: number
  /** Begins at 0, because the settings of the queue may forbid a prefetch, and only the first claim shows them. */
  #size = 0
  #wasSuspended = false

  constructor(max: number) {
    this.#max = max
  }

  /** How many values may be held now, besides one for each lane. */
  get size(): number {
    return this.#size
  }

  /** Returns whether the messages of a value may wait. If not, suspends the prefetch, so that they are next claimed for a lane. */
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
   * After a suspension the size grows by one for each message. Otherwise each message that may not wait would make the dispatcher
   * claim and release a whole prefetch.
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
 * A waiting message loses an attempt when another handler crashes the worker. After `LOST_LEASES` crashes the message runs alone, so
 * it needs at least so many spare attempts.
 */
export function canAffordCrash(held: HeldClaim): boolean {
  const { lostLeases, attempt } = held.claim
  return !lostLeases && attempt + LOST_LEASES <= retriesOfClaim(held).attempts
}
