/**
 * The extra `RetryAfter` rules for an operator that keeps its results in order, such as `mapPayload` with `ordered`.
 * Each message has a key, such as a tenant's id, and a `RetryAfter` pauses only that key.
 *
 * Say messages 1, 2 and 3 have the same key, and 1 gets a `RetryAfter` while 2 and 3 succeed. Both choices have a cost:
 *
 * - If 1 is released to its queue, 2 and 3 must be released too, to keep their order (`followers.ts`). Their results
 *   are wasted.
 * - If 1 waits in its concurrency slot, the results of all later messages wait behind it, also those of other keys.
 *
 * By default the message is released, as in any operator. This class adds four rules to those of `rules.ts`:
 *
 *   staysForLaterCall     postpones the release while a later call of the same key is running
 *   leavesWithFollowers   releases the message when those later calls have ended
 *   staysForGood          keeps the message in its slot for the whole pause, if releases have wasted results of its
 *                         key before, and the same is true of every other key that would have to wait
 *   mustSpareQuota        runs fewer calls of a key at once, if releases have wasted its results before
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

/**
 * If releases have thrown away results of a key, its calls are limited to about this fraction (1/n) of the service's
 * quota at a time. A larger number would waste fewer results, but take longer.
 */
const ROUNDS_PER_QUOTA = 4

export class OrderedCooldowns extends StepCooldowns {
  override readonly expectsRepeats = true
  readonly calls = new UnfinishedCalls()

  constructor() {
    super({ order: 'ordered' })
  }

  override tryStay(deliveries: Deliveries, refusal: RefusedCall, mayRepeat: () => boolean): Stay | undefined {
    const stay = super.tryStay(deliveries, refusal, mayRepeat)
    // A call that keeps its concurrency slot until the pause ends causes no release, and so throws away no later
    // results. Its key therefore needs no limit on concurrent calls afterwards.
    for (const { held } of deliveries) {
      if (stay?.isFinal) this.calls.forgetQuota(held)
      else this.calls.onCooldown(held, refusal.queueMs)
    }
    return stay
  }

  /**
   * Whether a call that got a `RetryAfter` waits out the whole pause in its concurrency slot. It does if releasing a
   * message of this key has already thrown away later results, because the next release probably would too. The same
   * must be true of every key that the consumer has claimed, so that the wait blocks no healthy key. For that reason
   * too, such a wait does not begin if the operator serves several queues, or if one key is paused for longer than
   * `MAX_SHORT_WAIT_MS`.
   */
  override staysForGood({ root }: AnyDelivery, queueMs: number): boolean {
    const { followers, groups } = root.workload.cooldowns
    if (!isInOrder(root) || !followers.hasWasted(root) || groups.isCooling(root)) return false
    // Another call of the key is already waiting out the whole pause in its concurrency slot, so stay too. Releasing
    // this message would also release that one, and the results between the two would get out of order.
    if (this.#hasFinalWait(root)) return true
    const blocksOthers = this.hasSeveralQueues || (cooldownKeyOf(root) !== undefined && queueMs > MAX_SHORT_WAIT_MS)
    return !blocksOthers && root.workload.claims.every((other) => followers.hasWasted(other))
  }

  /**
   * Whether a call that got a `RetryAfter` keeps its concurrency slot for now, because a later call of its key is still
   * running, or another call is already waiting. Say message 1 is waiting for the call of message 3, and then 3 gets a
   * `RetryAfter` too. Then 3 also stays, so that `leavesWithFollowers` can decide for both together.
   */
  override staysForLaterCall(member: AnyDelivery): boolean {
    if (!hasFollowers(member) || this.#hasFinalWait(member.held)) return false
    const hasWait = this.cooldowns.of(member.held).some(({ isStored, leftMs }) => !isStored && leftMs > 0)
    return hasWait || this.#awaitsLaterCall(member)
  }

  /**
   * Whether a message that waits out a `RetryAfter` should now be released, together with the later messages of its
   * key. Only the first waiting message of a key may decide that. If messages 1 and 3 both wait and 3 were released
   * first, the pause that this starts would release 1 as well.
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
   * Whether a message that got a `RetryAfter` keeps its concurrency slot because a later call of its key is running.
   *
   * Say that happens to message 1 while the slow call of message 2 runs. If 1 were released, 2 would have to follow it.
   * The consumer could claim nothing until 2's call ends, and that call would then have to run again. Keeping 1 blocks
   * no more than 2 already does. So 1 stays, unless more messages of its key are piling up upstream, where other keys
   * need the capacity.
   */
  #awaitsLaterCall(member: AnyDelivery): boolean {
    if (!this.calls.hasLaterInFlight(member.root)) return false
    return !(servesOthers(member, this) && hasFollowerUpstream(member.root))
  }

  /** Whether another call of this message's key is waiting out the whole `RetryAfter` pause in its concurrency slot. */
  #hasFinalWait(held: HeldClaim): boolean {
    return this.cooldowns.of(held).some(({ isFinal }) => isFinal)
  }

  /**
   * Whether this call must wait, so that its key uses only a fraction of the service's quota at once. It applies to
   * keys whose results were thrown away before. Say sixteen calls run together, and the service allows five. They reach
   * the service in any order, so it may reject the first message. To keep the order, all later messages are then
   * released too, and the five results are wasted.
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
    // During the wait, a `RetryAfter` has paused the queue, which is about to release only this message. The results of
    // later messages would then overtake it. So release it here, in the way that releases those later messages too.
    for (const each of deliveries) {
      const { held, root } = each
      if (held.isHeld && root.isHeldBack && !root.mustFollow && hasFollowers(each))
        void sendBack(held, withoutLimits(0))
    }
  }

  /**
   * Waits until the `RetryAfter` pause is over. Whenever a call ends or begins to wait, or a new message arrives, it
   * checks again whether the waiting messages should be released instead.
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
 * Adjusts how a `RetryAfter` is handled in an operator such as an async `filter`, if it sits between a `rateLimit` with
 * `by` and a `oneAtATime`. Normally only that limit would pause, and the message would be released. It would then come
 * back behind the later messages that wait in the limit, and break the order. So the call waits in place if later
 * results are waiting for it. Otherwise its queue pauses too.
 */
export function keepingOrder(refusal: RefusedCall, step: StepCooldowns): RefusedCall {
  if (!refusal.isForLimitOnly || step.stage?.order !== 'ordered') return refusal
  const mayStay = step instanceof OrderedCooldowns && refusal.inPlace !== false
  return mayStay ? { ...refusal, inPlace: true } : { ...refusal, isForLimitOnly: false }
}
