/**
 * Tells the meter of a step how one call has ended. Exists only while a sink has `onReport`.
 */

import { isMap } from 'node:util/types'
import { isBatchError } from '../../contract/batch-error.js'
import { cooldownMsOf } from '../../contract/checks.js'
import type { Deliveries } from '../claims/delivery.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { indexesOf } from '../claims/place.js'
import type { LaneTimer, Meter } from '../reporting/meter.js'
import { MemberErrors } from './recovery.js'
import type { TimeLimit } from './time-limit.js'

/** A step recognises the repeats of at least so many of its latest messages. */
const REMEMBERED = 10_000

export class CountedCall {
  readonly #meter: Meter
  #hasFailed = false

  constructor(
    readonly timer: LaneTimer,
    readonly deliveries: Deliveries,
    readonly limit: TimeLimit | undefined,
    { isRetry }: { readonly isRetry: boolean },
  ) {
    const { meter } = timer
    const visits = Visits.of(meter)
    const repeated = deliveries.filter(({ held }) => visits.isRepeat(held) || isRetry)
    this.#meter = meter
    meter.outcomes.timeoutMs = limit?.timeoutMs
    meter.outcomes.onCall(deliveries.length || 1, repeated.length)
    timer.beginCall()
  }

  /** The function may have settled messages itself. A requeue is neither a success nor a failure, because polling uses it too. */
  onReturned(): void {
    if (this.#hasFailed) return
    const { outcomes } = this.#meter
    const ends = this.deliveries.map(({ held }) => held.endedAs ?? (held.abortReason ? 'released' : 'acked'))
    const succeeded = ends.length === 0 ? 1 : ends.filter((as) => as === 'acked').length
    const dead = ends.filter((as) => as === 'dead-lettered').length
    if (dead > 0) outcomes.onFailed(dead, undefined)
    outcomes.onSucceeded(succeeded)
    if (succeeded > 0) outcomes.onTimed(succeeded, this.timer.callMs)
  }

  onThrown(thrown: unknown): void {
    this.#hasFailed = true
    const members = this.deliveries.length || 1
    if (isMap(thrown) && thrown instanceof MemberErrors) {
      for (const error of thrown.values()) this.#onError(error, 1)
      this.#meter.outcomes.onSucceeded(members - thrown.size)
    } else if (isBatchError(thrown)) this.#onError(thrown.cause, thrown.failed?.length ?? members)
    // A client may throw anything at an abort.
    else if (!this.deliveries.some(({ held }) => held.abortReason)) this.#onError(thrown, 1)
  }

  /** `../cooldowns/refusal.ts` counts a `RetryAfter`. */
  #onError(error: unknown, blamed: number): void {
    if (cooldownMsOf(error) !== undefined) return
    this.#meter.outcomes.onFailed(blamed, error, { isTimeout: this.limit?.error !== undefined })
  }
}

/** How far the deliveries of one message have come in a step: the index of the last part, or 0 for a whole message. */
interface Visit {
  deliveryCount: number
  reached: number
  reachedBefore: number
}

/** The latest messages of a step. A redelivery alone is no repeat: the earlier delivery may have ended upstream. */
class Visits {
  static readonly #ofMeter = new WeakMap<Meter, Visits>()
  #young = new Map<string, Visit>()
  #old = new Map<string, Visit>()

  static of(meter: Meter): Visits {
    if (!Visits.#ofMeter.has(meter)) Visits.#ofMeter.set(meter, new Visits())
    return Visits.#ofMeter.get(meter) as Visits
  }

  /** Also notes this visit. */
  isRepeat(held: HeldClaim): boolean {
    const { id, deliveryCount } = held.claim
    const [index = 0] = indexesOf(held)
    const visit = this.#young.get(id) ?? this.#old.get(id) ?? { deliveryCount, reached: -1, reachedBefore: -1 }
    // With a lower count, a new message has taken the id.
    if (deliveryCount < visit.deliveryCount) visit.reached = -1
    if (deliveryCount !== visit.deliveryCount) visit.reachedBefore = visit.reached
    visit.deliveryCount = deliveryCount
    visit.reached = Math.max(visit.reached, index)
    if (this.#young.size >= REMEMBERED) [this.#old, this.#young] = [this.#young, new Map()]
    this.#young.set(id, visit)
    return index <= visit.reachedBefore
  }
}
