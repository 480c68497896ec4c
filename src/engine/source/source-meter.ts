/**
 * Measures one consumer for the pipeline's performance report: whether its queue has a backlog, is empty, or is held
 * back by a limit. `claim-calls.ts` notifies it of each claim request and reply.
 *
 * When a reply has fewer messages than requested, the queue counts as empty (or limited) until the next full reply,
 * even while the consumer requests nothing. Otherwise a handler that is always busy with small batches would be
 * reported as the bottleneck, although it keeps up with the queue.
 */
import type { ClaimReply } from '../../contract/driver/driver.ts'
import type { ClaimContext } from '../claim/context.ts'
import type { Limit, Meter } from '../observe/meter.ts'
import { obstacleOf } from './prefetch-obstacle.ts'

export class SourceMeter {
  readonly meter: Meter
  readonly context: ClaimContext
  #queue: 'backlog' | 'empty' | 'limited' = 'backlog'
  #claims = 0

  constructor(meter: Meter, context: ClaimContext) {
    this.meter = meter
    this.context = context
    this.#update()
  }

  onClaim(): void {
    this.#claims += 1
    this.#update()
  }

  /** Call it when a claim request is a long poll that has found no message yet. The queue then counts as empty. */
  onWait(): void {
    if (this.#queue === 'backlog') this.#queue = 'empty'
    this.#update()
  }

  onReply(reply: ClaimReply, max: number): void {
    const { claims, limited, paused, skipped } = reply
    const { meter } = this
    meter.prefetchOff = obstacleOf(this.context)
    meter.onFinished(claims.length)
    if (claims.length > 0)
      meter.outcomes.onCall(claims.length, claims.filter(({ deliveryCount }) => deliveryCount > 1).length)
    if (claims.length >= max || skipped) this.#queue = 'backlog'
    else this.#queue = limited || paused ? 'limited' : 'empty'
    if (this.#queue === 'limited') meter.limits = this.#causesOf(reply)
    else if (this.#reachesMaxClaimed(claims.length)) meter.limits = ['maxClaimed']
  }

  onRequestEnded(): void {
    this.#claims -= 1
    this.#update()
  }

  /**
   * Whether this consumer alone holds `maxClaimed` messages. If its concurrency equals that limit, the store never
   * refuses a claim, so no reply would reveal the limit.
   */
  #reachesMaxClaimed(granted: number): boolean {
    const { queue, workload } = this.context
    const room = (queue.settings?.limits.maxClaimed ?? Number.POSITIVE_INFINITY) - granted
    return workload.size >= room && workload.claims.filter(({ isHeld }) => isHeld).length >= room
  }

  /**
   * Infers which limits may have held the claim back, because the store does not say. If the queue's settings explain
   * nothing, the cause must be a `RetryAfter` cooldown, which needs no setting.
   */
  #causesOf({ paused, nextDueMs = Number.POSITIVE_INFINITY }: ClaimReply): Limit[] {
    if (paused) return ['pause']
    const { rate, perKey, limits } = this.context.queue.settings ?? {}
    const causes: Limit[] = []
    if (rate && nextDueMs <= rate.perMs + 1) causes.push('rate')
    if (Number.isFinite(limits?.maxClaimed)) causes.push('maxClaimed')
    if (Number.isFinite(perKey?.concurrency)) causes.push('perKey')
    return causes.length > 0 ? causes : ['retryAfter']
  }

  #update(): void {
    if (this.#isDelaying) this.meter.limits = ['retryAfter']
    if (this.#queue === 'backlog') this.meter.enter(this.#claims > 0 ? 'working' : 'heldUp')
    else this.meter.enter(this.#queue === 'limited' || this.#isDelaying ? 'limited' : undefined)
  }

  /**
   * `true` while messages that got a `RetryAfter` are waiting out a delay. A broker's queue looks empty during that
   * time, but should be reported as rate-limited.
   */
  get #isDelaying(): boolean {
    return this.context.queue.clock.now() < this.context.workload.cooldowns.groups.delayedUntil
  }
}
