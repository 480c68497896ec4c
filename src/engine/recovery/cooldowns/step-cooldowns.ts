/**
 * Applies the `RetryAfter` rules of `rules.ts` to one step: an operator that calls a user's function, such as
 * `mergeMap` or `filter`. While one call waits out a `RetryAfter` in its lane (concurrency slot), that step starts no
 * other call for the same key or queue. The pipeline's other steps continue.
 */

import type { HeldClaim } from '../../claim/held-claim.ts'
import type { StageOrder } from '../../claim/store-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { CooldownWaits } from './cooldown-waits.ts'
import { notePath } from './followers.ts'
import { sendBack } from './refusal.ts'
import { type RefusedCall, reasonToLeave, reasonToStay, type Stay, withoutLimits } from './rules.ts'
import { tryCut, waitInLane } from './wait.ts'

export class StepCooldowns {
  readonly stage: StageOrder | undefined
  /**
   * `true` if this operator may repeat a call after a `RetryAfter` instead of releasing its message, even if a release
   * would lose no finished work.
   */
  readonly expectsRepeats: boolean = false
  protected readonly cooldowns = new CooldownWaits()
  readonly #waits = new WeakMap<HeldClaim, { readonly count: number; readonly firstAt: number }>()
  #firstQueue: HeldClaim['queue'] | undefined
  #hasSeveralQueues = false

  /**
   * `stage` describes whether an operator such as `mapPayload` keeps its results in order. It is `undefined` for a
   * handler.
   */
  constructor(stage: StageOrder | undefined) {
    this.stage = stage
  }

  // Only an operator that keeps its results in order has these three rules. `ordered-cooldowns.ts` explains them.
  staysForGood?(member: AnyDelivery, queueMs: number): boolean
  staysForLaterCall?(member: AnyDelivery): boolean
  /**
   * Whether this waiting message should now be released together with the later messages of its key. Returns
   * `undefined` if no later message would have to be released with it.
   */
  leavesWithFollowers?(delivery: AnyDelivery): boolean | undefined

  get hasSeveralQueues(): boolean {
    return this.#hasSeveralQueues
  }

  /** How often this message has waited out a `RetryAfter` in this operator, and how long ago the first wait began. */
  waitsOf(held: HeldClaim): { readonly count: number; readonly sinceMs: number } {
    const now = held.queue.clock.now()
    const { count = 0, firstAt = now } = this.#waits.get(held) ?? {}
    return { count, sinceMs: now - firstAt }
  }

  /**
   * Call it after a `RetryAfter`. If the messages should wait in their concurrency slot, returns the reason and the
   * duration. It then also pauses their key in this operator, unless only a `rateLimit` pauses (`isForLimitOnly`). The
   * caller then awaits `waitFor`, and repeats the call. Returns `undefined` if the messages should be released.
   */
  tryStay(deliveries: Deliveries, refusal: RefusedCall, mayRepeat: () => boolean): Stay | undefined {
    const stay = reasonToStay(deliveries, refusal, this)
    if (!stay || !mayRepeat()) return undefined
    const { held, root } = stay.member
    if (stay.reason === 'wasted-too-often') root.workload.cooldowns.followers.forgetReleases(root)
    const { count = 0, firstAt = held.queue.clock.now() } = this.#waits.get(held) ?? {}
    this.#waits.set(held, { count: count + 1, firstAt })
    if (refusal.isForLimitOnly) return stay
    for (const each of deliveries) this.cooldowns.begin(each.held, stay.ms, stay.isFinal, refusal.queueMs)
    return stay
  }

  /**
   * Call this before each call of the user's function. Returns a promise if a `RetryAfter` has paused the key or the
   * queue of these deliveries. The waits of one key end in the order in which they began.
   */
  waitFor(deliveries: Deliveries): Promise<void> | undefined {
    for (const { held, root } of deliveries) {
      notePath(held, root, this.stage)
      this.#firstQueue ??= root.queue
      this.#hasSeveralQueues ||= root.queue !== this.#firstQueue
    }
    if (!this.cooldowns.isEmpty) for (const delivery of deliveries) this.#endIfResumed(delivery)
    return this.holdBack(deliveries)
  }

  protected holdBack(deliveries: Deliveries): Promise<void> | undefined {
    return this.isCooling(deliveries) ? this.wait(deliveries) : undefined
  }

  protected isCooling(deliveries: Deliveries): boolean {
    return !this.cooldowns.isEmpty && deliveries.some(({ held }) => this.cooldowns.of(held).length > 0)
  }

  protected wait(deliveries: Deliveries): Promise<void> {
    const claims = deliveries.map(({ held }) => held)
    return waitInLane(
      deliveries,
      (announce) =>
        this.cooldowns.wait(claims, (until) => {
          for (const delivery of deliveries) this.leaveIfNothingIsLost(delivery)
          announce(() => until)
        }),
      { keepsOrder: this.#keepsOrder },
    )
  }

  /**
   * Releases a message that is waiting out a `RetryAfter`, if that loses no work. This is checked again whenever
   * another row of a split message begins to wait. Say row 1 gets a `RetryAfter` while the call of row 2 still runs, so
   * their file must stay. If row 2 then gets one too, a release loses nothing.
   */
  protected leaveIfNothingIsLost(delivery: AnyDelivery): void {
    const { held, root } = delivery
    const cooldown = held.isHeld && root.isHeld && this.cooldowns.causedBy(held)
    if (!cooldown) return
    const leftMs = cooldown.endInStore - held.queue.clock.now()
    if (!reasonToLeave(delivery, { isFinal: cooldown.isFinal, leftMs }, this)) return
    if (!tryCut(delivery, cooldown.endInStore, this.#keepsOrder)) void sendBack(held, withoutLimits(Math.ceil(leftMs)))
    void root.whenOver().then(() => {
      cooldown.isStored ||= root.endedAs === 'released'
    })
  }

  get #keepsOrder(): boolean {
    return this.stage?.order === 'ordered'
  }

  /**
   * Ends this operator's own pause for a key if the store has granted this message although it knew of that pause. That
   * means someone has called `resume()`.
   */
  #endIfResumed({ held, root }: AnyDelivery): void {
    for (const cooldown of this.cooldowns.of(held))
      if (cooldown.isStored && !root.workload.cooldowns.groups.isCooling(root)) cooldown.endNow()
  }
}
