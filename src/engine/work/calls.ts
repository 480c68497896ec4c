/**
 * The one path of each call: of a handler, a stage, a batch, a `filter`, and a `mapPayload` without options.
 *
 *     attempt ──▶ prepare ──▶ ask the guard ──▶ wait? ──no──▶ record ──▶ call ──▶ judge
 *        ▲                                        │ a cooldown, a rateLimit         │ a retry, a RetryAfter, an outage
 *        └────────────────────────────────────────┴─────────────────────────────────┘
 *
 * Anything may change during a wait, so the call asks all questions again after each. A subclass says how to call its
 * function, and how its members end. `inputs.ts` records and prepares the payloads, and `call-end.ts` judges.
 */
import { RELEASE } from '../claims/commands.js'
import type { AnyDelivery, Deliveries } from '../claims/delivery.js'
import { fail } from '../claims/failure.js'
import { isFresh } from '../claims/lost-work.js'
import { PartClaim } from '../claims/part-claim.js'
import { type Decision, isOutage } from '../claims/policies.js'
import type { RefusedCall } from '../cooldowns/rules.js'
import type { LaneTimer } from '../events/meter.js'
import { CANCELLED, type CallEnd, endOfCall } from './call-end.js'
import { countCall } from './counted-call.js'
import { type Guard, guardOf, type LaneGuard } from './guard.js'
import { Inputs, type Repeat } from './inputs.js'
import type { Step } from './step.js'
import type { TimeLimit } from './time-limit.js'

export type Settle = (delivery: AnyDelivery) => Promise<unknown>

/** The number of a call under one claim, from 1. Or a call that searches a failed batch for the member at fault. */
export type CallNumber = number | 'group'

/**
 * The result of a call, or `undefined` if no call has made one. A sync function that need not wait costs no promise.
 */
export type Called<R> = R | undefined | Promise<R | undefined>

let lastCallOrder = 0

/** The calls of one step for one value. */
export abstract class Calls<R> {
  protected isBatch = false
  protected readonly inputs: Inputs
  readonly #guard: Guard | undefined
  /** Keeps members in this lane during an outage. Absent until a call of this consumer has failed. */
  #laneGuard: LaneGuard | undefined
  /** The callbacks for the end of the running call. */
  #listeners: ((end: CallEnd) => void)[] | undefined
  #isInCall = false
  #calls = 0

  constructor(
    readonly deliveries: Deliveries,
    readonly step: Step,
    readonly timer?: LaneTimer,
  ) {
    this.inputs = new Inputs(step)
    for (const member of deliveries) this.#guard ??= guardOf(member)
  }

  /** Ends the members with `settle`, unless they have ended. Fulfils when all have. */
  abstract settle(members: Deliveries, settle: Settle, error?: unknown): Promise<unknown>
  /** Calls the function once, between `observeCall` and `endCall`, and recovers from its failure. */
  protected abstract callNow(members: Deliveries, callNumber: CallNumber): Called<R>
  /** Pays the `rateLimit` operators for one call. Returns a promise if the call must wait. */
  protected abstract pay(members: Deliveries, isRepeat: boolean): Promise<void> | undefined
  /** Whether the function may still get this member after a wait. */
  protected abstract tryResume(member: AnyDelivery): boolean

  /** Calls the function with these members of the value, as soon as all rules allow that. */
  attempt(members: Deliveries, callNumber: CallNumber, repeat: Repeat = 'needed', isPaid = false): Called<R> {
    const prepared = this.#calls > 0 ? members.filter((member) => this.inputs.tryPrepare(member, repeat)) : members
    if (prepared.length < members.length) return this.#attemptRemaining(prepared, members, callNumber, repeat, isPaid)

    const guard = this.#guard && members.some(isTroubledMember) ? this.#guard : undefined
    const admitted = guard ? this.#guardLane(guard).admit(members) : members
    if (guard && admitted.length === 0) return undefined

    const pacing = guard?.waitFor(admitted, this.step)
    const cooling = pacing ?? this.step.cooldowns.waitFor(admitted)
    if (cooling !== undefined) {
      // The other members of a batch may still need the lane.
      const waiting = admitted.length < this.deliveries.length ? cooling : this.#lendLane(admitted, cooling)
      return this.#attemptAfter(waiting, admitted, callNumber, repeat)
    }

    const paying = isPaid ? undefined : this.pay(admitted, this.#calls > 0)
    if (paying !== undefined) return this.#attemptAfter(paying, admitted, callNumber, repeat, true)

    this.#beginCall(admitted)
    return this.callNow(admitted, callNumber)
  }

  /**
   * Tries to let the members wait out a `RetryAfter` in their lane. Returns the kind of the repeat, or `undefined` if
   * they cannot stay. `isAsked` says that the user has asked for the repeat.
   */
  tryStay(members: Deliveries, refusal: RefusedCall, isAsked: boolean | undefined): Repeat | undefined {
    // The repeat of a part gets the changed payload, because programs note their progress there. Without that note, a
    // part that is larger than its quota would never end.
    const keepsChangedPayload = !this.isBatch && (isAsked ?? members[0]?.held instanceof PartClaim)
    const repeat = keepsChangedPayload ? 'asked' : 'needed'
    const mayRepeat = (): boolean => members.every((member) => this.inputs.tryPrepare(member, repeat))
    return this.step.cooldowns.tryStay(members, refusal, mayRepeat) ? repeat : undefined
  }

  /** Ends a member as the policies have decided. In an outage, the guard may keep the member for `outlast` instead. */
  fail(member: AnyDelivery, error: unknown, decision: Decision): Promise<unknown> | undefined {
    // A fresh message waits in its store. An attempt to prepare it would make the step record all later payloads.
    if (this.#guard && isOutage(decision) && !isFresh(member) && this.inputs.tryPrepare(member, 'outage'))
      return void this.#guardLane(this.#guard).onOutage(member, error, decision)
    return this.settle([member], () => fail(member, error, decision), error)
  }

  /**
   * Repeats the call for the members that wait out an outage in this lane. Call it after the first `attempt`. Returns a
   * promise only if members may be waiting.
   */
  protected outlast(onRound?: () => void): Promise<R | undefined> | undefined {
    return this.#laneGuard && this.#callUntilNoneStays(this.#laneGuard, onRound)
  }

  /** Tells the report and the observers of the step that a call begins. */
  protected observeCall(members: Deliveries, limit?: TimeLimit): void {
    const { timer, step } = this
    if (!timer && step.callObservers.length === 0) return
    this.#listeners = timer ? [countCall(timer, members, limit, this.#calls > 1)] : []
    for (const observer of step.callObservers) this.#listeners.push(observer.onCall(members))
  }

  /** Tells the guard and the observers how the call has ended. Only the first end of a call counts. */
  protected endCall(members: Deliveries, thrown?: { readonly error: unknown }, limit?: TimeLimit): void {
    if (limit?.isGraceOver) this.inputs.areInUse = true
    if (thrown) for (const { root } of members) root.onSurvived()
    if (limit?.error) for (const { root } of members) root.timeToLive?.onTimeout()
    if (this.#isInCall && (this.#listeners || this.#guard || this.step.streaks))
      this.#reportEnd(endOfCall(members, thrown))
    this.#isInCall = false
  }

  /** Reports the running call as cancelled. The engine no longer waits for that call, which may never end. */
  protected leaveCall(): void {
    if (this.#isInCall) this.#reportEnd(CANCELLED)
  }

  #beginCall(members: Deliveries): void {
    // A call that starts another one has had its result discarded.
    if (this.#calls++ > 0) this.leaveCall()
    this.#isInCall = true
    this.inputs.record(members)
    const now = this.#guard && members[0]?.held.queue.clock.now()
    if (now === undefined) return
    for (const { held, root } of members) {
      held.handlers.callBeganAt = now
      held.handlers.callOrder = ++lastCallOrder
      if (root.claim.ttlLeftMs !== undefined) root.watchTimeToLive()?.beginWork(held)
    }
  }

  #reportEnd(end: CallEnd): void {
    const listeners = this.#listeners ?? []
    this.#listeners = undefined
    this.#isInCall = false
    if (this.#guard) for (const { held, root } of this.deliveries) root.timeToLive?.endWork(held)
    for (const listener of listeners) listener(end)
    this.step.streaks?.onSuccess(end.as === 'postponed' ? this.deliveries : end.succeeded)
    if (this.#guard) for (const member of end.succeeded) guardOf(member)?.onReturned(member, this.step)
    if (end.as === 'postponed') for (const member of this.deliveries) guardOf(member)?.onPostponed(member, this.step)
  }

  async #callUntilNoneStays(guard: LaneGuard, onRound?: () => void): Promise<R | undefined> {
    let result: R | undefined
    while (guard.staying.length > 0) {
      const staying = new Set(guard.staying.map(({ held }) => held))
      const members = this.deliveries.filter(({ held }) => staying.has(held))
      onRound?.()
      result = await this.#attemptAfter(this.#lendLane(members, guard.nextRound()), members, 1, 'outage')
    }
    await guard.nextRound()
    return result
  }

  #guardLane(guard: Guard): LaneGuard {
    this.#laneGuard ??= guard.guardLane(this.step, (member, settle, error) => this.settle([member], settle, error))
    return this.#laneGuard
  }

  /** Lends the lane to other keys during a wait. Fulfils when the wait is over, and the call has a lane again. */
  #lendLane(members: Deliveries, waiting: Promise<unknown>): Promise<unknown> {
    return this.step.callObservers.find(({ onWait }) => onWait)?.onWait?.(members, waiting) ?? waiting
  }

  async #attemptAfter(waiting: Promise<unknown>, members: Deliveries, ...call: NextCall): Promise<R | undefined> {
    this.timer?.enter('limited')
    await waiting
    const left = members.filter((member) => this.tryResume(member))
    return await this.#attemptRemaining(left, members, ...call)
  }

  /** Attempts the call with the members that are `left`, and releases the others. */
  #attemptRemaining(left: Deliveries, all: Deliveries, ...call: NextCall): Called<R> {
    if (left.length === all.length) return this.attempt(left, ...call)
    const releasing = this.settle(without(all, left), release)
    const called = left.length > 0 ? this.attempt(left, ...call) : undefined
    return Promise.all([called, releasing]).then(([result]) => result)
  }
}

type NextCall = [callNumber: CallNumber, repeat: Repeat, isPaid?: boolean]

export const release: Settle = ({ held }) => held.settle(RELEASE)

export function without(deliveries: Deliveries, some: Deliveries): Deliveries {
  const excluded = new Set(some)
  return deliveries.filter((delivery) => !excluded.has(delivery))
}

function isTroubledMember(member: AnyDelivery): boolean {
  return guardOf(member)?.isTroubled(member) ?? false
}
