/**
 * Handles a failed call of a user's function: it requeues, releases or dead-letters the message, or arranges another
 * call. `../step/work.ts` creates a `Recovery` for a message or a batch when it first needs one. Start reading this
 * folder here:
 *
 *     a call throws ──▶ recover ──▶ decide ──▶ fail ──▶ settle ──▶ the store ──a delay, and a new claim──▶ admit ──▶ the next call
 *                                              └──in an outage, the message may stay claimed──────▶ outlast ──┘
 *
 *   batches/      finds the messages at fault in a failed batch, and hands each back to this file
 *   cooldowns/    decides where work waits after a `RetryAfter`
 *   outages/      decides which messages wait while a service is down, and for how long
 *   symptoms/     infers from an error whether a service may be down
 *
 * `decide` and `fail` are in `../delivery/failure/`, because `delivery.fail()` calls them too.
 */

import { PartClaim } from '../claim/part-claim.ts'
import type { AnyDelivery, Deliveries } from '../delivery/delivery.ts'
import { decide } from '../delivery/failure/decide.ts'
import { report } from '../delivery/failure/failed-event.ts'
import { type Decision, isOutage } from '../delivery/failure/policies.ts'
import { fail } from '../delivery/failure/settle.ts'
import { isFresh } from '../delivery/lost-work.ts'
import { BatchSearch } from './batches/batch-search.ts'
import { isMemberErrors } from './batches/member-errors.ts'
import type { RefusedCall } from './cooldowns/rules.ts'
import { type Caller, FailedCall, type Repeat, runAgain, waitForRetry } from './failed-call.ts'
import { OutageLane } from './outages/outage-lane.ts'

/** Handles the failed calls of one operator for one message or batch. */
export class Recovery {
  readonly caller: Caller
  #search: BatchSearch | undefined
  /** Holds the messages that wait out an outage here. Absent until a call of this consumer has failed in an outage. */
  #lane: OutageLane | undefined

  constructor(caller: Caller) {
    this.caller = caller
  }

  get search(): BatchSearch {
    this.#search ??= new BatchSearch(this.caller)
    return this.#search
  }

  /**
   * Handles a failed call. Resolves when its messages are settled or have been passed downstream. Rejects with the
   * error if the call's input was a plain value, so that there is no message to fail.
   */
  async recover(members: Deliveries, thrown: unknown, callNumber: number): Promise<void> {
    if (isMemberErrors(thrown)) return this.search.onMemberErrors(thrown, callNumber)
    const [first] = members
    if (!first) throw thrown
    // A handler may throw after committing a transaction that acked its message. Check that first, because such a
    // message must not run again.
    if (members.some(({ root }) => root.ackWatch))
      await Promise.all(members.map(({ root }) => root.forgetTransaction()))

    const call = new FailedCall(this.caller, members, thrown, callNumber)
    await (this.caller.isBatch ? this.search.narrowDown(call) : this.recoverMessage(first, call))
    await this.caller.settle(call.others, call.end, call.error)
  }

  /**
   * Handles the failure of a single message: retries it in place, or fails it. If the call was for a batch, `message`
   * is its only unsettled message, or has already ended.
   */
  async recoverMessage(message: AnyDelivery, call: FailedCall): Promise<unknown> {
    const { error, refusal, number } = call
    if (refusal) return call.waitOut(refusal)

    const decision = await decide(message, error, number)
    if (call.unsettled.length === 0) return report(message, error, decision)
    if (decision.kind !== 'again') return this.fail(message, error, decision)

    report(message, error, decision)
    await waitForRetry(this.caller, [message], decision.delayMs)
    return runAgain(this.caller, [message], number + 1, 'asked')
  }

  /**
   * Settles a failed message as the failure policies have decided. In an outage, the message may keep its concurrency
   * slot instead, and `outlast` then calls the function again.
   */
  fail(member: AnyDelivery, error: unknown, decision: Decision): Promise<unknown> | undefined {
    const { caller } = this
    // In an outage, a message may wait here only if a requeue would repeat finished work. Check that before
    // `tryPrepare`, which makes the operator take snapshots of all later payloads.
    if (isOutage(decision) && !isFresh(member) && caller.inputs.tryPrepare(member, 'outage'))
      return void this.#laneOf().onOutage(member, error, decision)
    return caller.settle([member], () => fail(member, error, decision), error)
  }

  /**
   * Call it before each call of the user's function. Returns the messages that may be processed now, and requeues those
   * that must wait for an outage to end.
   */
  admit(members: Deliveries): Deliveries {
    return this.#laneOf().admit(members)
  }

  /**
   * Keeps repeating the call for the messages that wait out an outage in their concurrency slot, until none is left.
   * Returns a promise only if there may be such messages.
   */
  outlast(): Promise<unknown> | undefined {
    return this.#lane && this.#callUntilNoneStays(this.#lane)
  }

  /**
   * Tries to let the messages wait out a `RetryAfter` in their concurrency slot, so that the call can be repeated.
   * Returns the kind of that repeat, or `undefined` if they must be released. `isAsked` is `true` if the user has asked
   * for a retry in place.
   */
  tryStay(members: Deliveries, refusal: RefusedCall, isAsked: boolean | undefined): Repeat | undefined {
    const { isBatch, inputs, step } = this.caller
    // For a row of a split message, the repeated call gets the payload with the failed call's changes, because programs
    // note their progress there. Without that note, a row that needs more calls than the service's quota allows would
    // start over for ever.
    const keepsChangedPayload = !isBatch && (isAsked ?? members[0]?.held instanceof PartClaim)
    const repeat = keepsChangedPayload ? 'asked' : 'needed'
    const mayRepeat = (): boolean => members.every((member) => inputs.tryPrepare(member, repeat))
    return step.cooldowns.tryStay(members, refusal, mayRepeat) ? repeat : undefined
  }

  async #callUntilNoneStays(lane: OutageLane): Promise<unknown> {
    const { caller } = this
    let result: unknown
    while (lane.staying.length > 0) {
      const staying = new Set(lane.staying.map(({ held }) => held))
      const members = caller.deliveries.filter(({ held }) => staying.has(held))
      // Discard the state of the search for a bad message in the batch. It may remember a `RetryAfter` from the
      // previous round of calls, which no longer applies.
      this.#search = undefined
      result = await caller.attemptAfter(caller.lendLane(members, lane.nextRound()), members, 1, 'outage')
    }
    await lane.nextRound()
    return result
  }

  #laneOf(): OutageLane {
    this.#lane ??= new OutageLane(this.caller)
    return this.#lane
  }
}
