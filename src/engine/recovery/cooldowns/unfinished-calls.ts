/**
 * The calls of one ordered stage that have no result yet, in the order of the stage. It also learns the quota of each key that the
 * service has refused. A release wastes the results of the later calls, so the rules ask for both.
 */
import { RecentMap } from '../../async/recent-map.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { cooldownKeyOf, sharesCooldown } from './claim-groups.ts'

/** How many calls of a key have got a result. */
interface LearnedQuota {
  /** Between the starts of its last two cooldowns. */
  readonly last: number
  /** Since the start of the last one. */
  current: number
  readonly coolsUntil: number
}

export class UnfinishedCalls {
  /** Includes the calls that wait to begin, or to run again. */
  readonly #open = new Set<Deliveries>()
  /** The claims that wait in a function without lanes are not parked, so they cannot tell that themselves. */
  readonly #waiting = new Set<HeldClaim>()
  readonly #quotas = new RecentMap<string, LearnedQuota>()
  /** The ids of refused messages, until the service refuses one of them again. */
  #refusedOnce: RecentMap<string, true> | undefined = new RecentMap()
  #nextChange: PromiseWithResolvers<void> | undefined

  add(call: Deliveries): void {
    this.#open.add(call)
  }

  /** The call has its first result, or its deliveries have ended. */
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

  /** A call has ended, or has begun to wait. */
  onChange(): void {
    this.#nextChange?.resolve()
    this.#nextChange = undefined
  }

  whenChanged(): Promise<void> {
    this.#nextChange ??= Promise.withResolvers<void>()
    return this.#nextChange.promise
  }

  /** A call of this claim's key comes after its own, and is in flight. */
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

  /** A claim of the same key comes before this one, and waits for its call. */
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
   * How many calls the service seems to allow between two cooldowns of this claim's key. Infinite before the second cooldown, and while no
   * message was refused twice. The service may then be preparing single messages, and fewer calls at once would only add up their waits.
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
