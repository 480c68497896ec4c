/**
 * The cooldowns of one consumer. After a `RetryAfter`, the store holds back the messages of the key, or of the queue. It cannot
 * hold back those that are claimed already, or on their way.
 */
import { hasKeyQueues } from '../../../contract/settings/settings-checks.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'

/** The claims of one key, or of the whole queue, and their cooldown. */
class Group {
  /** With their numbers, in the order of arrival. */
  readonly claims = new Map<StoreClaim, number>()
  /** The releases with a cooldown that the store has not confirmed. */
  readonly unconfirmed = new Set<StoreClaim>()
  /** The store knew of the cooldown when it granted the claims with higher numbers. */
  lastNumber = 0
  until = Number.NEGATIVE_INFINITY
  /** How many calls come before the one that has met the limit. */
  callsBefore = 0

  covers(held: StoreClaim, now: number): boolean {
    return now < this.until && (this.claims.get(held) ?? 0) <= this.lastNumber
  }
}

export class ClaimGroups {
  readonly claims: Iterable<StoreClaim>
  /** A store that cannot cool down delays only the message itself. The last such delay ends at this time. */
  delayedUntil = Number.NEGATIVE_INFINITY
  /** By key. They exist only around cooldowns, so that other consumers pay for no look-up. */
  #groups: Map<string | undefined, Group> | undefined
  #lastEnd = Number.NEGATIVE_INFINITY
  #count = 0

  constructor(claims: Iterable<StoreClaim>) {
    this.claims = claims
  }

  /** Returns the claims for which the cooldown holds, in the order of their arrival. */
  begin(cause: StoreClaim, ms: number): Iterable<StoreClaim> {
    if (!this.#groups) {
      this.#groups = new Map()
      for (const held of this.claims) if (!held.isOver) this.onArrived(held)
    }
    const group = this.#groups.get(cooldownKeyOf(cause))
    if (!group) return []
    const now = cause.queue.clock.now()
    group.callsBefore = Math.max(now < group.until ? group.callsBefore : 0, cause.callsPassed)
    group.until = Math.max(group.until, now + ms)
    group.lastNumber = this.#count
    group.unconfirmed.add(cause)
    this.#lastEnd = Math.max(this.#lastEnd, group.until)
    return group.claims.keys()
  }

  onDelayed({ queue }: StoreClaim, ms: number): void {
    this.delayedUntil = Math.max(this.delayedUntil, queue.clock.now() + ms)
  }

  /** A message that has passed the limited step goes on. Otherwise each call that the limit allows could be work in vain. */
  holdBack(held: StoreClaim, callsPassed: number = held.callsPassed): boolean {
    if (!this.#groups) return false
    return cooldownKeysOf(held).some((key) => {
      const group = this.#groups?.get(key)
      return group?.covers(held, held.queue.clock.now()) && callsPassed <= group.callsBefore
    })
  }

  /** It was claimed before the store knew of a cooldown that still lasts. */
  isCooling(held: StoreClaim): boolean {
    return this.holdBack(held, 0)
  }

  /** Call it at the grant, and again after the decoding, which gives the message of a broker its key. */
  onArrived(held: StoreClaim): void {
    if (!this.#groups) return
    for (const key of cooldownKeysOf(held)) {
      const group = this.#groups.getOrInsertComputed(key, () => new Group())
      if (!group.claims.has(held)) group.claims.set(held, ++this.#count)
      if (group.unconfirmed.size > 0) group.lastNumber = this.#count
    }
  }

  onClaimEnded(held: StoreClaim): void {
    if (!this.#groups) return
    for (const key of cooldownKeysOf(held)) {
      const group = this.#groups.get(key)
      group?.unconfirmed.delete(held)
      group?.claims.delete(held)
      if (group?.claims.size === 0) this.#groups.delete(key)
    }
    if (held.queue.clock.now() > this.#lastEnd) this.#groups = undefined
  }
}

/** The keys whose cooldowns hold for this message. `undefined` stands for the whole queue. */
export function cooldownKeysOf({ claim: { key } }: HeldClaim): (string | undefined)[] {
  return key === undefined ? [key] : [undefined, key]
}

/** The key for which a `RetryAfter` of this message holds. `undefined`: it holds for the whole queue. */
export function cooldownKeyOf({ queue: { settings }, claim }: HeldClaim): string | undefined {
  return settings && hasKeyQueues(settings) ? claim.key : undefined
}

export function sharesCooldown(one: HeldClaim, other: HeldClaim): boolean {
  return one.queue === other.queue && cooldownKeyOf(one) === cooldownKeyOf(other)
}
