/**
 * The extra `RetryAfter` rules for an operator that keeps its results in order, such as `mapPayload` with `ordered`.
 * Say message 1 gets a `RetryAfter`, while 2 and 3 succeed. Releasing 1 *wastes* the results of 2 and 3, because they
 * must be released too (`followers.ts`). Keeping 1 in its lane (concurrency slot) instead blocks all other keys.
 *
 * By default the message is released, as in any operator. These four rules are added to those of `rules.ts`:
 *
 *   staysForGood          if releases have wasted this key's results before, wait in the lane, unless that blocks a healthy key
 *   staysForLaterCall     the release is postponed while a later call of the key is running
 *   leavesWithFollowers   the release happens when those later calls have ended
 *   mustSpareQuota        if releases have wasted this key's results before, run fewer of its calls at once
 */

import type { HeldClaim } from '../../claim/held-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { wouldRepeatParts } from '../../delivery/lost-work.ts'
import { cooldownKeyOf } from './claim-groups.ts'
import { hasFollowerUpstream, isInOrder } from './followers.ts'
import { sendBack } from './refusal.ts'
import {
  canCoolDown,
  MAX_SHORT_WAIT_MS,
  type RefusedCall,
  type Stay,
  servesOthers,
  withoutLimits,
  workReason,
} from './rules.ts'
import { StepCooldowns } from './step-cooldowns.ts'
import { UnfinishedCalls } from './unfinished-calls.ts'
import { waitInLane } from './wait.ts'

/** A key that wastes results spends its quota in this many rounds of calls. More rounds would waste less, but take longer. */
const ROUNDS_PER_QUOTA = 4

export class OrderedCooldowns extends StepCooldowns {
  override readonly expectsRepeats = true
  readonly calls = new UnfinishedCalls()

  constructor() {
    super({ order: 'ordered' })
  }

  override tryStay(deliveries: Deliveries, refusal: RefusedCall, mayRepeat: () => boolean): Stay | undefined {
    const stay = super.tryStay(deliveries, refusal, mayRepeat)
    // A call that stays until the cooldown ends wastes no result, so its key may use all lanes afterwards.
    for (const { held } of deliveries) {
      if (stay?.isFinal) this.calls.forgetQuota(held)
      else this.calls.onCooldown(held, refusal.queueMs)
    }
    return stay
  }

  /**
   * Whether the call waits out the whole cooldown in its lane. It does if a release has already wasted results of this
   * key, so that the next release probably would too. The same must be true of every key that the consumer has claimed,
   * so that the wait blocks no healthy key.
   */
  override staysForGood({ root }: AnyDelivery, queueMs: number): boolean {
    const { followers, groups } = root.workload.cooldowns
    if (!isInOrder(root) || !followers.hasWasted(root) || groups.isCooling(root)) return false
    // Another call of the key is already waiting out the whole cooldown. Releasing this message would release that one
    // too, and the results between them would get out of order.
    if (this.#hasFinalWait(root)) return true
    const blocksOthers = this.hasSeveralQueues || (cooldownKeyOf(root) !== undefined && queueMs > MAX_SHORT_WAIT_MS)
    return !blocksOthers && root.workload.claims.every((other) => followers.hasWasted(other))
  }

  /**
   * Whether the call waits in its lane for now, because a later call of its key is running, or another call is waiting.
   * Say message 1 waits for the call of 3, and then 3 is refused. Then 3 stays too, so that `leavesWithFollowers`
   * decides for both.
   */
  override staysForLaterCall(member: AnyDelivery): boolean {
    if (!hasFollowers(member) || this.#hasFinalWait(member.held)) return false
    const hasWait = this.cooldowns.of(member.held).some(({ isStored, leftMs }) => !isStored && leftMs > 0)
    return hasWait || this.#awaitsLaterCall(member)
  }

  /**
   * Whether a waiting message should now be released with its followers. Only the first waiting call of a key may
   * decide that. If messages 1 and 3 both wait and 3 left first, its cooldown would release 1 as well.
   */
  override leavesWithFollowers(delivery: AnyDelivery): boolean | undefined {
    if (!hasFollowers(delivery)) return undefined
    if (this.calls.hasEarlierWaiter(delivery.root)) return false
    return !workReason(delivery, this) && !this.#awaitsLaterCall(delivery)
  }

  protected override holdBack(deliveries: Deliveries): Promise<void> | undefined {
    const mustWait = this.isCooling(deliveries) || deliveries.some(this.#mustSpareQuota)
    return mustWait ? this.#waitInOrder(deliveries) : undefined
  }

  /**
   * Whether the message stays in its lane because a later call of its key is in flight. Say message 1 is refused while
   * the slow call of 2 runs. After releasing 1, the consumer could claim nothing until that call ends, not even for
   * other branches, and the call would then run again. In its lane, 1 blocks no more than 2 does. So 1 stays, unless
   * its key is piling up upstream, where other keys need the capacity.
   */
  #awaitsLaterCall(member: AnyDelivery): boolean {
    if (!this.calls.hasLaterInFlight(member.root)) return false
    return !(servesOthers(member, this) && hasFollowerUpstream(member.root))
  }

  /** Whether another call of this claim's key is waiting out the whole cooldown in its lane. */
  #hasFinalWait(held: HeldClaim): boolean {
    return this.cooldowns.of(held).some(({ isFinal }) => isFinal)
  }

  /**
   * Whether the call must wait so that its key runs only a fraction of its quota at once. This applies to keys that
   * have wasted results. Say sixteen calls run together, and the service allows five. They arrive in any order, so the
   * service may refuse the first message, whose release wastes all five results.
   */
  readonly #mustSpareQuota = (member: AnyDelivery): boolean => {
    const { held, root } = member
    const quota = this.calls.quotaOf(root)
    if (quota === Number.POSITIVE_INFINITY || !held.isHeld || !hasFollowers(member)) return false
    const share = 1 + Math.floor(quota / ROUNDS_PER_QUOTA)
    return root.workload.cooldowns.followers.hasWasted(root) && this.calls.hasEarlier(root, share)
  }

  async #waitInOrder(deliveries: Deliveries): Promise<void> {
    this.calls.setWaiting(deliveries, true)
    if (this.isCooling(deliveries)) await this.#waitAndWatch(deliveries)
    while (deliveries.some(this.#mustSpareQuota)) {
      const ends = deliveries.flatMap(({ held }) => (held.isHeld ? [held.whenOver()] : []))
      await waitInLane(deliveries, () => Promise.race([this.calls.whenChanged(), ...ends]), { keepsOrder: true })
      if (this.isCooling(deliveries)) await this.#waitAndWatch(deliveries)
    }
    this.calls.setWaiting(deliveries, false)
    // A cooldown of the queue began during the wait, and is about to release this message alone. The results of its followers would
    // overtake it, so send it back together with them.
    for (const each of deliveries) {
      const { held, root } = each
      if (held.isHeld && root.isHeldBack && !root.mustFollow && hasFollowers(each))
        void sendBack(held, withoutLimits(0))
    }
  }

  /**
   * Waits out the cooldown. Reconsiders a release whenever a call ends or begins to wait, and whenever a new message
   * has arrived in the pipeline.
   */
  async #waitAndWatch(deliveries: Deliveries): Promise<void> {
    const { root } = deliveries[0] as AnyDelivery
    const over = this.wait(deliveries).then(() => 'over')
    const nextArrival = async (): Promise<'arrival'> => {
      await root.workload.cooldowns.whenOneArrives()
      await root.queue.clock.yieldToEventLoop()
      return 'arrival'
    }
    let arrival = nextArrival()
    this.calls.onChange()
    for (;;) {
      const event = await Promise.race([over, this.calls.whenChanged(), arrival])
      if (event === 'over') return
      if (event === 'arrival') arrival = nextArrival()
      for (const delivery of deliveries) this.leaveIfNothingIsLost(delivery)
    }
  }
}

/** Whether releasing this message would also release the later messages of its key. */
function hasFollowers({ held, root }: AnyDelivery): boolean {
  return !wouldRepeatParts(held) && isInOrder(root) && canCoolDown(root)
}

/**
 * Adjusts a `RetryAfter` of a function without lanes that sits between a `rateLimit` with `by` and a `oneAtATime`. If
 * only the limit cooled down, the released message would come back behind the later messages that wait in that limit.
 * So the call waits in place if later results are waiting for it. Otherwise its queue cools down too.
 */
export function keepingOrder(refusal: RefusedCall, step: StepCooldowns): RefusedCall {
  if (!refusal.isForLimitOnly || step.stage?.order !== 'ordered') return refusal
  const mayStay = step instanceof OrderedCooldowns && refusal.inPlace !== false
  return mayStay ? { ...refusal, inPlace: true } : { ...refusal, isForLimitOnly: false }
}
