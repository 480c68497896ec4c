/**
 * The cooldowns of one stage, handler or filter, after a `RetryAfter` of a part, or one with `inPlace`.
 *
 * A whole message goes back to its queue, which then cools down. A part cannot: the finished parts of its message would be repeated, and
 * could use up the limit each time. So the part waits in its lane, and the other lanes of this step wait too. Other steps go on.
 *
 * A part waits only to protect finished work. If its message has done no work yet, or if the wait is long and a cursor keeps that work,
 * the message is released, and leaves the lanes to other keys.
 */
import { cooldownMsOf } from '../../contract/checks.js'
import type { RetryAfter } from '../../contract/errors.js'
import { cooldownKeyOf } from '../claims/cooldowns.js'
import type { AnyDelivery, Deliveries } from '../claims/delivery.js'
import { releaseCommand } from '../claims/failure.js'
import { isInOrder, type StageOrder } from '../claims/followers.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { PartClaim } from '../claims/part-claim.js'
import { keepsRetrying } from '../claims/repeats.js'
import { MIN_WAIT_MS, refusalsOf, zeroWaitMs } from '../claims/zero-waits.js'
import { CooldownWaits } from './cooldown-waits.js'

/** A resumable message waits out a longer `RetryAfter` in its store, and a shorter one in its lane. @limit A message */
const MAX_RESUMABLE_WAIT_MS = 5_000
/**
 * The calls that a release repeats could use up the limit in each delivery, before any part is done. So in one of so many deliveries,
 * a resumable message stays in its lane for a few waits, or until a part is done.
 */
const PATIENCE = { deliveries: 10, waits: 3 }
/** A key that arrives during the wait of an ordered stage is blocked for so long at most. */
const MAX_KEYED_WAIT_MS = 5_000

export class StepCooldowns {
  readonly #cooldowns = new CooldownWaits()
  /** How often this step has refused a claim, and the sum of those waits. */
  readonly #refused = new WeakMap<HeldClaim, { readonly refusals: number; readonly waitedMs: number }>()
  #firstQueue: HeldClaim['queue'] | undefined
  #hasSeveralQueues = false

  /** A handler has no `stage`. */
  constructor(readonly stage?: StageOrder) {}

  /** Returns whether the deliveries wait out the error here. After `maxLeaseMs` of such waits, they are released. */
  tryBegin(deliveries: Deliveries, error: unknown): boolean {
    const cooldownMs = cooldownMsOf(error)
    if (cooldownMs === undefined) return false
    const inPlace =
      (error as RetryAfter).inPlace ?? (deliveries.some((each) => this.#sparesFollowers(each, cooldownMs)) || undefined)
    const waiter = deliveries.find(({ held, root }) => inPlace ?? (held.wouldRepeatParts || keepsRetrying(root)))
    if (!waiter) return false
    const { held, root } = waiter
    const earlier = hasDonePart(held) ? 0 : Math.max(0, refusalsOf(root.claim))
    const { refusals = 0, waitedMs = 0 } = this.#refused.get(held) ?? {}
    const ms = Math.max(MIN_WAIT_MS, cooldownMs || zeroWaitMs(earlier + refusals))
    if (waitedMs + ms >= held.options.maxLeaseMs) return false
    this.#refused.set(held, { refusals: refusals + 1, waitedMs: waitedMs + ms })
    for (const each of deliveries) this.#cooldowns.begin(each.held, ms, inPlace ?? false)
    return true
  }

  /**
   * Call this before each call of the step. Returns a promise if a cooldown holds the deliveries back. They are parked meanwhile, so a
   * stop or the failure of another part releases them, and ends the wait. The waits of a key end in the order in which they began.
   */
  waitFor(deliveries: Deliveries): Promise<void> | undefined {
    for (const { held, root } of deliveries) {
      if (held !== root && held.wouldRepeatParts) root.path = 'parts'
      else if (this.stage) root.enter(this.stage)
      this.#firstQueue ??= root.queue
      this.#hasSeveralQueues ||= root.queue !== this.#firstQueue
    }
    if (this.#cooldowns.isEmpty) return undefined
    for (const delivery of deliveries) this.#endIfResumed(delivery)
    return deliveries.some(({ held }) => this.#cooldowns.of(held).length > 0) ? this.#wait(deliveries) : undefined
  }

  /**
   * Whether a message waits in its lane, because its release would repeat the calls of later messages. Under a quota, those repeats could
   * use up most calls. But the wait blocks an ordered stage for all keys, so each key in the pipeline must have met that trouble.
   */
  #sparesFollowers({ held, root }: AnyDelivery, ms: number): boolean {
    const { workload } = root
    const { followers } = workload
    if (followers.takeWait(root)) return true
    // A function without lanes has no buffer in which later results would wait.
    if (!held.handlers.isAtWork) return false
    if (this.stage?.order !== 'ordered' || !isInOrder(root) || !followers.hasWasted(root) || root.isCooling)
      return false
    // A release would take the waiting messages along, and the results between them would overtake.
    if (this.#cooldowns.of(root).some(({ inPlace }) => inPlace)) return true
    if (this.#hasSeveralQueues || (cooldownKeyOf(root) !== undefined && ms > MAX_KEYED_WAIT_MS)) return false
    return workload.claims.every((other) => followers.hasWasted(other))
  }

  /** The store has granted the message although it knew of the cooldown. So `resume()` has ended that. */
  #endIfResumed({ held, root }: AnyDelivery): void {
    for (const cooldown of this.#cooldowns.of(held)) if (cooldown.isStored && !root.isCooling) cooldown.endNow()
  }

  async #wait(deliveries: Deliveries): Promise<void> {
    const claims = deliveries.map(({ held }) => held)
    const unseen = claims.filter(({ isSeen }) => !isSeen)
    for (const held of claims) if (held.isSeen) held.park()
    for (const held of unseen) held.beginWait(() => true)
    await this.#cooldowns.wait(claims, (until) => {
      for (const delivery of deliveries) this.#releaseIfNothingIsLost(delivery)
      for (const delivery of deliveries) if (delivery.held.isHeld) this.#announce(delivery, until)
    })
    for (const { held, root } of deliveries) root.workload.laneWaits.delete(held)
    for (const held of unseen) held.endWait()
  }

  /** Tells other processes, and a stop, when the wait ends. */
  #announce(delivery: AnyDelivery, until: number): void {
    const { held, root, renewals } = delivery
    renewals.onLaneWait(root, until)
    root.workload.laneWaits.set(held, { until, giveUp: () => this.#tryCut(delivery, undefined) || held.release() })
  }

  /** Each part that begins to wait asks again. So a message is released when its last part in flight has met the limit too. */
  #releaseIfNothingIsLost(delivery: AnyDelivery): void {
    const { held, root } = delivery
    const cooldown = held.isHeld && root.isHeld && this.#cooldowns.causedBy(held)
    // A store that cannot cool down would hand out the next message.
    if (!cooldown || cooldown.inPlace || cooldown.leftMs <= 0 || !root.queue.backend.features.claimLimits) return
    const losesNothing = (cooldown.leftMs > MAX_RESUMABLE_WAIT_MS && canResume(delivery)) || isUntouched(delivery)
    if (!losesNothing || this.#mayCircle(delivery)) return
    if (!this.#tryCut(delivery, cooldown.end)) void releaseFor(held, Math.ceil(cooldown.leftMs))
    void root.whenOver().then(() => {
      cooldown.isStored ||= root.endedAs === 'released'
    })
  }

  /** Releases could keep this resumable message from ever finishing a part. */
  #mayCircle({ held, root }: AnyDelivery): boolean {
    if (!root.isResumable || hasDonePart(held)) return false
    if (keepsRetrying(root)) return true
    const repeatsCalls = root.callsPassed > 0 || (held instanceof PartClaim && !held.areAllUntouched)
    const refusals = this.#refused.get(held)?.refusals ?? 0
    return repeatsCalls && root.claim.deliveryCount % PATIENCE.deliveries === 0 && refusals <= PATIENCE.waits
  }

  /** Returns false unless the delivery is a part of a resumable split. */
  #tryCut({ held, root }: AnyDelivery, until: number | undefined): boolean {
    if (!(held instanceof PartClaim) || held.parent !== root || !root.isResumable) return false
    if (held.isHeld) held.cut({ until, keepsOrder: this.stage?.order === 'ordered' })
    return true
  }
}

/** Releases a message, and lets the store cool down. It settles in this tick, before a neighbour can begin its work. */
export function releaseFor(held: HeldClaim, restMs: number): Promise<unknown> {
  return held.settle(releaseCommand(held, restMs)).catch((error) => held.reporter.onError(error))
}

/** Only other keys are worth a repeat of the calls before the split. */
function isUntouched({ held, root }: AnyDelivery): boolean {
  if (!(held instanceof PartClaim) || held.parent !== root || root.wouldRepeatParts || keepsRetrying(root)) return false
  return (cooldownKeyOf(root) !== undefined || root.callsPassed === 0) && held.areAllUntouched
}

/** The cursor keeps all finished parts of the message. It does not keep those of a split inside a split. */
function canResume({ held, root }: AnyDelivery): boolean {
  return root.isResumable && root.lease.partsDone === 0 && (held.parent ?? root) === root
}

function hasDonePart(held: HeldClaim): boolean {
  return held instanceof PartClaim && held.hasDoneSibling
}
