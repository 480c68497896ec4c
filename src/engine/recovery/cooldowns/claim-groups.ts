/**
 * Applies the cooldown (pause) after a `RetryAfter` to the messages that one consumer has already claimed. During a
 * cooldown, the store grants no messages of the affected key or queue. But the store cannot hold back messages that are
 * already claimed, or whose claim reply is in flight, so this class tracks those. Each consumer has one instance.
 */
import { hasKeyQueues } from '../../../contract/settings/settings-checks.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'

/** The claimed messages of one key, or of the whole queue, and the pause that a `RetryAfter` has started for them. */
class Group {
  /** Each claim with its sequence number, in the order of arrival. */
  readonly claims = new Map<StoreClaim, number>()
  /** The messages whose release starts the pause in the store, until the store has confirmed that release. */
  readonly unconfirmed = new Set<StoreClaim>()
  /**
   * The pause applies to the claims up to this sequence number. The store granted later claims when it already knew of
   * the pause, so it must have ended there.
   */
  lastNumber = 0
  until = Number.NEGATIVE_INFINITY
  /**
   * How many calls the message that got the `RetryAfter` had already passed in the pipeline. That number identifies the
   * operator that threw it.
   */
  callsBefore = 0

  covers(held: StoreClaim, now: number): boolean {
    return now < this.until && (this.claims.get(held) ?? 0) <= this.lastNumber
  }
}

export class ClaimGroups {
  readonly claims: Iterable<StoreClaim>
  /**
   * When the latest `RetryAfter` delay of an individual message ends. Such a delay is used if the backend cannot pause
   * a whole key or queue.
   */
  delayedUntil = Number.NEGATIVE_INFINITY
  /**
   * The claimed messages, grouped by key. The groups exist only during a `RetryAfter` pause, so that they cost nothing
   * otherwise.
   */
  #groups: Map<string | undefined, Group> | undefined
  #lastEnd = Number.NEGATIVE_INFINITY
  #count = 0

  constructor(claims: Iterable<StoreClaim>) {
    this.claims = claims
  }

  /**
   * Starts a pause of `ms`, because the message `cause` got a `RetryAfter`. Returns the claimed messages to which the
   * pause applies, in the order of their arrival.
   */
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

  /**
   * Whether a `RetryAfter` pause blocks this message. A message that has already passed the operator that threw the
   * error is not blocked. Releasing it would waste a call that the rate-limited service has accepted.
   */
  holdBack(held: StoreClaim, callsPassed: number = held.callsPassed): boolean {
    if (!this.#groups) return false
    return cooldownKeysOf(held).some((key) => {
      const group = this.#groups?.get(key)
      return group?.covers(held, held.queue.clock.now()) && callsPassed <= group.callsBefore
    })
  }

  /** Whether the message was claimed before the store knew of a `RetryAfter` pause that is still active. */
  isCooling(held: StoreClaim): boolean {
    return this.holdBack(held, 0)
  }

  /**
   * Registers a claim. Call it when the claim is granted, and again after decoding, because a broker's message gets its
   * key only then.
   */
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

/**
 * Returns the keys whose `RetryAfter` pauses apply to this message: its own key, and `undefined`, which stands for the
 * whole queue.
 */
export function cooldownKeysOf({ claim: { key } }: HeldClaim): (string | undefined)[] {
  return key === undefined ? [key] : [undefined, key]
}

/** The key that a `RetryAfter` for this message cools down, or `undefined` if it cools down the whole queue. */
export function cooldownKeyOf({ queue: { settings }, claim }: HeldClaim): string | undefined {
  return settings && hasKeyQueues(settings) ? claim.key : undefined
}

export function sharesCooldown(one: HeldClaim, other: HeldClaim): boolean {
  return one.queue === other.queue && cooldownKeyOf(one) === cooldownKeyOf(other)
}
