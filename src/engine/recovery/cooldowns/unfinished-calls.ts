/**
 * Tracks the calls that have no result yet, in their order, for one operator that keeps its results in order. For each
 * key that has got a `RetryAfter`, it also estimates how many calls the service allows between two such errors.
 *
 * `ordered-cooldowns.ts` uses both to avoid releasing a message. To keep the order, a release would also return the
 * later messages to the queue, and throw their results away.
 */
import { RecentMap } from '../../async/recent-map.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { cooldownKeyOf, sharesCooldown } from './claim-groups.ts'

/** Counts the successful calls of one key between two `RetryAfter` pauses, as an estimate of the service's quota. */
interface LearnedQuota {
  /** The number of results between the starts of the key's last two cooldowns. */
  readonly last: number
  /** The number of results since the start of the last cooldown. */
  current: number
  readonly coolsUntil: number
}

export class UnfinishedCalls {
  /** The unfinished calls, including those that wait to start or to run again. */
  readonly #open = new Set<Deliveries>()
  /**
   * The messages that are waiting out a `RetryAfter`. This set is needed for operators such as `filter`, whose messages
   * do not show that in `isWaiting`.
   */
  readonly #waiting = new Set<HeldClaim>()
  readonly #quotas = new RecentMap<string, LearnedQuota>()
  /**
   * The ids of the messages that have got one `RetryAfter`. It becomes `undefined` for good when some message gets a
   * second.
   */
  #refusedOnce: RecentMap<string, true> | undefined = new RecentMap()
  #nextChange: PromiseWithResolvers<void> | undefined

  add(call: Deliveries): void {
    this.#open.add(call)
  }

  /** Removes a call because it has produced its first result, or its deliveries have ended. */
  delete(call: Deliveries, hasResult: boolean): void {
    if (!this.#open.delete(call)) return
    const quota = hasResult && call[0] && this.#find(call[0].held)
    if (quota) quota.current += 1
    this.onChange()
  }

  setWaiting(call: Deliveries, isWaiting: boolean): void {
    for (const { held } of call) {
      if (isWaiting) this.#waiting.add(held)
      else this.#waiting.delete(held)
    }
  }

  /** Call it when a call has ended, or has begun to wait. Resolves the promise of `whenChanged`. */
  onChange(): void {
    this.#nextChange?.resolve()
    this.#nextChange = undefined
  }

  whenChanged(): Promise<void> {
    this.#nextChange ??= Promise.withResolvers<void>()
    return this.#nextChange.promise
  }

  /** Whether a later call of the same key is in flight. */
  hasLaterInFlight(held: HeldClaim): boolean {
    const isInFlight = ({ held: other }: AnyDelivery): boolean =>
      other.isHeld && !this.#isWaiting(other) && sharesCooldown(other, held)
    let isLater = false
    for (const call of this.#open) {
      if (isLater && call.some(isInFlight)) return true
      isLater ||= call.some((member) => member.held === held)
    }
    return false
  }

  /** Whether an earlier claim of the same key is waiting to make its call. */
  hasEarlierWaiter(held: HeldClaim): boolean {
    for (const call of this.#open) {
      for (const { held: other } of call) {
        if (other === held) return false
        if (other.isHeld && this.#isWaiting(other) && sharesCooldown(other, held)) return true
      }
    }
    return false
  }

  /** Whether at least `count` calls of this claim's key come before its own. */
  hasEarlier(held: HeldClaim, count: number): boolean {
    let found = 0
    for (const call of this.#open) {
      if (call.some((member) => member.held === held)) break
      if (call.some((member) => sharesCooldown(member.held, held)) && ++found >= count) return true
    }
    return false
  }

  /**
   * Estimates how many calls the service allows between two `RetryAfter` pauses of this message's key. The estimate is
   * infinite until the key's second pause, and until some message has got a `RetryAfter` twice. A single one for each
   * message may only mean that the service needs time to prepare that message, and running fewer calls at once would
   * then only add up those waits.
   */
  quotaOf(held: HeldClaim): number {
    const quota = this.#find(held)
    return quota && !this.#refusedOnce ? Math.max(quota.last, quota.current) : Number.POSITIVE_INFINITY
  }

  onCooldown(held: HeldClaim, ms: number): void {
    const [quota, now] = [this.#find(held), held.queue.clock.now()]
    this.#onRefused(held.claim.id)
    if (quota && now < quota.coolsUntil) return
    const last = quota?.current ?? Number.POSITIVE_INFINITY
    this.#quotas.set(groupOf(held), { last, current: 0, coolsUntil: now + ms })
  }

  forgetQuota(held: HeldClaim): void {
    this.#quotas.delete(groupOf(held))
  }

  #onRefused(id: string): void {
    if (this.#refusedOnce?.has(id)) this.#refusedOnce = undefined
    this.#refusedOnce?.set(id, true)
  }

  #isWaiting(held: HeldClaim): boolean {
    return held.isSeen ? held.isWaiting : this.#waiting.has(held)
  }

  #find(held: HeldClaim): LearnedQuota | undefined {
    return this.#quotas.size > 0 ? this.#quotas.get(groupOf(held)) : undefined
  }
}

function groupOf(held: HeldClaim): string {
  return JSON.stringify([held.queue.name, cooldownKeyOf(held)])
}
