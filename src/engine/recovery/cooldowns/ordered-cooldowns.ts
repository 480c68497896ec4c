/**
 * A `RetryAfter` in an ordered stage. Say the service refuses message 1, while 2 and 3 succeed. Both answers have a price. A release of 1
 * *wastes* the results of 2 and 3, because they must follow it (`followers.ts`). A wait in the lane blocks all other keys.
 *
 * The message is released, as in any step, but four rules join those of `rules.ts`:
 *
 *   staysForGood          a key that has wasted results waits in its lane, unless that blocks a healthy key
 *   staysForLaterCall     the release is put off while a later call of the key runs
 *   leavesWithFollowers   the release happens when those calls have ended
 *   mustSpareQuota        a key that has wasted results runs fewer calls at once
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
    // A final wait wastes no result, so the key may use all lanes afterwards.
    for (const { held } of deliveries) {
      if (stay?.isFinal) this.calls.forgetQuota(held)
      else this.calls.onCooldown(held, refusal.queueMs)
    }
    return stay
  }

  /**
   * A release has already wasted results of this key, and the next one probably would too. If the same holds for each key that the
   * consumer has claimed, a wait blocks no healthy key. So the call waits out the whole cooldown in its lane.
   */
  override staysForGood({ root }: AnyDelivery, queueMs: number): boolean {
    const { followers, groups } = root.workload.cooldowns
    if (!isInOrder(root) || !followers.hasWasted(root) || groups.isCooling(root)) return false
    // Another call of the key stays for good. A release would take that message along, and the results between them would overtake.
    if (this.#hasFinalWait(root)) return true
    const blocksOthers = this.hasSeveralQueues || (cooldownKeyOf(root) !== undefined && queueMs > MAX_SHORT_WAIT_MS)
    return !blocksOthers && root.workload.claims.every((other) => followers.hasWasted(other))
  }

  /** Message 1 waits for the call of 3, and meanwhile 3 is refused. Then 3 stays too, so that `leavesWithFollowers` decides for both. */
  override staysForLaterCall(member: AnyDelivery): boolean {
    if (!hasFollowers(member) || this.#hasFinalWait(member.held)) return false
    const hasWait = this.cooldowns.of(member.held).some(({ isStored, leftMs }) => !isStored && leftMs > 0)
    return hasWait || this.#awaitsLaterCall(member)
  }

  /** Messages 1 and 3 both wait. If 3 left first, its cooldown would release 1 as well. So the first waiting call of a key decides for all. */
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
   * Message 1 is refused while the slow call of 2 runs. After a release of 1, the consumer would claim nothing until that call has ended,
   * not even for other branches, and the call would then run again. In its lane, 1 blocks no more than 2 does. So 1 stays, unless its key
   * piles up upstream, where other keys need the room.
   */
  #awaitsLaterCall(member: AnyDelivery): boolean {
    if (!this.calls.hasLaterInFlight(member.root)) return false
    return !(servesOthers(member, this) && hasFollowerUpstream(member.root))
  }

  /** Another call already waits in its lane for this claim's key, and will not leave. */
  #hasFinalWait(held: HeldClaim): boolean {
    return this.cooldowns.of(held).some(({ isFinal }) => isFinal)
  }

  /**
   * Sixteen calls run together, and the service allows five. They arrive in any order, so it may refuse the first message, whose release
   * wastes all five results. So a key that has wasted results runs only a share of its quota at once.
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

  /** Waits out the cooldown. Asks again whether to leave when a call ends or begins to wait, and when a new message has found its place. */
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

/** The release of this message takes the later messages of its key along. */
function hasFollowers({ held, root }: AnyDelivery): boolean {
  return !wouldRepeatParts(held) && isInOrder(root) && canCoolDown(root)
}

/**
 * A function without lanes stands between a `rateLimit` with `by` and `oneAtATime`, and is refused. If only the limit cooled down, the
 * released message would come back behind the later ones that wait in that limit. So the call waits in place, if later results wait for
 * that call. Otherwise its queue cools down too.
 */
export function keepingOrder(refusal: RefusedCall, step: StepCooldowns): RefusedCall {
  if (!refusal.isForLimitOnly || step.stage?.order !== 'ordered') return refusal
  const mayStay = step instanceof OrderedCooldowns && refusal.inPlace !== false
  return mayStay ? { ...refusal, inPlace: true } : { ...refusal, isForLimitOnly: false }
}
