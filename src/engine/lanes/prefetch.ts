/**
 * Decides how many messages may wait for a lane, and which.
 *
 * After a crash, the store counts an attempt for each claim, because it cannot know which handlers have begun. So a message waits
 * only if it has lost no lease yet, and has attempts to spare. Any other message is claimed for a free lane, as without `prefetch`.
 */
import type { PrefetchObstacle } from '../../contract/events.js'
import { integer } from '../../contract/options.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { LOST_LEASES } from '../consumer/quarantine.js'

export const prefetchRule = integer(0, 10_000)

export class Prefetch {
  /** A `merge` keeps lanes free, and a waiting message would take one of them. */
  hasReserve = false
  #max: number
  /** Begins at 0, because only the first claim shows the settings of the queue. */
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

  /** Grows slowly after a suspension. Otherwise each message that cannot wait would send a full claim back. */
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

/** The attempts must last until the message runs alone, where no neighbour can crash its worker. */
function canAffordCrash({ claim, queue: { settings } }: HeldClaim): boolean {
  return !claim.lostLeases && (!settings || claim.attempt + LOST_LEASES <= settings.maxDeliveries)
}

function obstacleOf({ options, queue: { settings } }: HeldClaim): PrefetchObstacle | undefined {
  if (options.autoAck) return 'autoAck'
  if (settings?.rate) return 'rate'
  if (settings?.limits.maxClaimed) return 'maxClaimed'
  return settings && settings.maxDeliveries <= LOST_LEASES ? 'maxDeliveries' : undefined
}
