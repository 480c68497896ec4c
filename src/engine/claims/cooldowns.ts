/**
 * The cooldowns of one consumer. After a `RetryAfter`, the store holds back the messages of the key, or of the queue. It cannot
 * hold back those that are claimed already, or on their way.
 */
import { hasKeyQueues } from '../../contract/checks.js'
import type { Claim } from '../../contract/driver.js'
import type { OpenQueue } from '../store/open-queue.js'

export interface CoolingClaim {
  readonly claim: Claim
  readonly queue: Pick<OpenQueue<never>, 'clock' | 'settings'>
  readonly callsPassed: number
}

interface Cooldown {
  readonly until: number
  /** How many calls come before the one that has met the limit. */
  readonly callsBefore: number
}

export class Cooldowns {
  /** A store that cannot cool down delays only the message itself. The last such delay ends at this time. */
  delayedUntil = Number.NEGATIVE_INFINITY
  /** The cooldowns that the store has not confirmed, by their causes. */
  readonly #unconfirmed = new Map<CoolingClaim, (other: CoolingClaim) => void>()
  /** Made at the first cooldown, so that other consumers pay for no look-up. */
  #cooldowns: WeakMap<CoolingClaim, Cooldown> | undefined

  constructor(readonly claims: Iterable<CoolingClaim>) {}

  begin(cause: CoolingClaim, ms: number): void {
    this.#cooldowns ??= new WeakMap()
    const cooldowns = this.#cooldowns
    const key = cooldownKeyOf(cause)
    const until = cause.queue.clock.now() + ms
    const coolDown = (other: CoolingClaim): void => {
      if (key !== undefined && other.claim.key !== key) return
      const before = cooldowns.get(other)
      const callsBefore = Math.max(before?.callsBefore ?? 0, cause.callsPassed)
      cooldowns.set(other, { until: Math.max(before?.until ?? 0, until), callsBefore })
    }
    for (const claim of this.claims) coolDown(claim)
    this.#unconfirmed.set(cause, coolDown)
  }

  onDelayed({ queue }: CoolingClaim, ms: number): void {
    this.delayedUntil = Math.max(this.delayedUntil, queue.clock.now() + ms)
  }

  /** A message that has passed the limited step goes on. Otherwise each call that the limit allows could be work in vain. */
  holdBack(held: CoolingClaim): boolean {
    const cooldown = this.#cooldowns?.get(held)
    return cooldown !== undefined && held.queue.clock.now() < cooldown.until && held.callsPassed <= cooldown.callsBefore
  }

  onClaimed(held: CoolingClaim): void {
    if (this.#cooldowns) for (const coolDown of this.#unconfirmed.values()) coolDown(held)
  }

  onClaimEnded(held: CoolingClaim): void {
    if (this.#cooldowns) this.#unconfirmed.delete(held)
  }
}

/** The key for which a `RetryAfter` of this message holds. `undefined`: it holds for the whole queue. */
export function cooldownKeyOf({ queue: { settings }, claim }: CoolingClaim): string | undefined {
  return settings && hasKeyQueues(settings) ? claim.key : undefined
}
