/**
 * Announces the start and the end of each call of a user's function to the features that measure calls, such as the
 * performance report, `outlastOutages` and `isolateKeys`. `work.ts` creates one `CallWatch` for each message or batch
 * that an operator works on. That watch also covers any repeated calls for the same message or batch.
 */
import type { Deliveries } from '../delivery/delivery.ts'
import type { LaneTimer } from '../observe/meter.ts'
import { noteCallStart } from '../recovery/outages/call-start.ts'
import { CANCELLED, type CallEnd, endOfCall } from './call-end.ts'
import { countCall } from './counted-call.ts'
import type { Step } from './step.ts'
import type { TimeLimit } from './time-limit.ts'

export class CallWatch {
  readonly deliveries: Deliveries
  readonly step: Step
  readonly outlastsOutages: boolean
  readonly timer: LaneTimer | undefined
  /** How many calls have begun. */
  calls = 0
  /** The callbacks for the end of the running call. */
  #listeners: ((end: CallEnd) => void)[] | undefined
  #isInCall = false

  constructor(deliveries: Deliveries, step: Step, outlastsOutages: boolean, timer: LaneTimer | undefined) {
    this.deliveries = deliveries
    this.step = step
    this.outlastsOutages = outlastsOutages
    this.timer = timer
  }

  begin(members: Deliveries): void {
    // If no end was reported for the previous call, its result was discarded, so report that call as cancelled.
    if (this.calls++ > 0) this.leave()
    this.#isInCall = true
    if (this.outlastsOutages) noteCallStart(members)
  }

  /** Tells the performance report and the operator's `CallObserver`s that a call of the user's function begins. */
  observe(members: Deliveries, limit?: TimeLimit): void {
    const { timer, step } = this
    if (!timer && step.callObservers.length === 0) return
    this.#listeners = timer ? [countCall(timer, members, limit, this.calls > 1)] : []
    for (const observer of step.callObservers) this.#listeners.push(observer.onCall(members))
  }

  /** Tells `outlastOutages` and the observers how the call has ended. Only the first end of a call counts. */
  end(members: Deliveries, thrown?: { readonly error: unknown }, limit?: TimeLimit): void {
    if (thrown) for (const { root } of members) root.onSurvived()
    if (limit?.error) for (const { root } of members) root.timeToLive?.onTimeout()
    if (this.#isInCall && (this.#listeners || this.outlastsOutages || this.step.streaks))
      this.#reportEnd(endOfCall(members, thrown))
    this.#isInCall = false
  }

  /**
   * Reports the running call as cancelled. Call it when the engine stops waiting for the user's function, which may
   * never end.
   */
  leave(): void {
    if (this.#isInCall) this.#reportEnd(CANCELLED)
  }

  #reportEnd(end: CallEnd): void {
    const listeners = this.#listeners ?? []
    this.#listeners = undefined
    this.#isInCall = false
    if (this.outlastsOutages) for (const { held, root } of this.deliveries) root.timeToLive?.endWork(held)
    for (const listener of listeners) listener(end)
    this.step.streaks?.onSuccess(end.as === 'postponed' ? this.deliveries : end.succeeded)
    if (this.outlastsOutages) for (const member of end.succeeded) member.policies.outages?.onReturned(member, this.step)
    if (end.as === 'postponed')
      for (const member of this.deliveries) member.policies.outages?.onPostponed(member, this.step)
  }
}
