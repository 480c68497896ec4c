/**
 * The facts of a failed call, and the steps that the recovery of one message and the search of a batch share.
 */
import { abortable } from 'abort-controller-x'
import { isBatchError } from '../../contract/errors/batch-error.ts'
import { without } from '../async/without.ts'
import { noteRetry } from '../claim/repeats.ts'
import type { AnyDelivery, Deliveries } from '../delivery/delivery.ts'
import { fail, release, type Settle } from '../delivery/failure/settle.ts'
import { wouldRepeatParts } from '../delivery/lost-work.ts'
import type { Calls } from '../step/work.ts'
import { meetRefusal, releaseOf } from './cooldowns/refusal.ts'
import type { RefusedCall } from './cooldowns/rules.ts'

/** The calls of a step for one value. `callNumber` counts those under one claim for `retryInPlace`, from 1. */
export type Caller = Calls<unknown>

/**
 * Why a call runs again.
 *
 * - `'asked'`: the user knows of the repeat, so the payload may record how far the call has come. It keeps its changes.
 * - `'outage'`: the message could wait in its store instead.
 * - `'needed'`: a batch is searched for its bad member, or a release after a `RetryAfter` would waste work.
 */
export type Repeat = 'asked' | 'outage' | 'needed'

export class FailedCall {
  readonly caller: Caller
  readonly members: Deliveries
  readonly thrown: unknown
  readonly number: number
  /** What the function has thrown, or the cause of its `BatchError`. */
  readonly error: unknown
  /** Set if the error is a `RetryAfter`. */
  readonly refusal: RefusedCall | undefined
  readonly unsettled: Deliveries
  /** The members that are settled or aborted. */
  readonly others: Deliveries

  constructor(caller: Caller, members: Deliveries, thrown: unknown, number: number) {
    this.caller = caller
    this.members = members
    this.thrown = thrown
    this.number = number
    this.error = isBatchError(thrown) ? thrown.cause : thrown
    this.refusal = meetRefusal(members, this.error, { isFromLane: true })
    this.unsettled = members.filter(({ held }) => held.isHeld && !held.abortReason)
    this.others = without(members, this.unsettled)
  }

  /** Ends a member that does not run again. After a `RetryAfter`, that costs no attempt. */
  readonly end: Settle = (member) => fail(member, this.error, this.refusal && releaseOf(member, this.refusal))

  /** Repeats the call after its `RetryAfter`, or sends the members back to their queue. `onGoBack` runs before they leave. */
  async waitOut(refusal: RefusedCall, onGoBack?: () => void): Promise<unknown> {
    const { caller, unsettled, number } = this
    if (unsettled.length === 0) return undefined
    if (refusal.inPlace === undefined) caller.step.interruptedRetries.onRefused(unsettled, number, refusal.queueMs)
    const repeat = caller.recovery.tryStay(unsettled, refusal, number > 1 || refusal.inPlace)
    if (repeat) return caller.attempt(unsettled, number, repeat)
    onGoBack?.()
    return caller.settle(unsettled, this.end, this.error)
  }
}

/** Runs the function again. Releases a message instead whose work was stopped or held back meanwhile. */
export async function runAgain(
  caller: Caller,
  members: Deliveries,
  callNumber: number,
  repeat?: Repeat,
): Promise<void> {
  const wanted = members.filter(isWanted)
  const unwanted = without(members, wanted)
  caller.step.interruptedRetries.keep(unwanted, callNumber)
  await Promise.all([
    unwanted.length > 0 && caller.settle(unwanted, release),
    wanted.length > 0 && caller.attempt(wanted, callNumber, repeat),
  ])
}

/** During `drainMs` a part still runs, because its release would repeat other work on its message. */
function isWanted({ held, isHeldBack }: AnyDelivery): boolean {
  return (!held.isStopping || wouldRepeatParts(held)) && !held.abortReason && !isHeldBack
}

/** Waits for the delay of `retryInPlace`. A cancel ends the wait. */
export async function waitForRetry(caller: Caller, members: Deliveries, delayMs: number): Promise<void> {
  for (const { held } of members) noteRetry(held)
  for (const { root } of caller.deliveries) root.lease.allowUntil(root.queue.clock.now() + delayMs)
  if (delayMs <= 0 || members.some(({ isHeldBack }) => isHeldBack)) return
  const { held } = members[0] as AnyDelivery
  const due = Promise.withResolvers<void>()
  const timer = held.queue.clock.after(delayMs, due.resolve)
  await abortable(held.signal, due.promise).catch(() => timer.stop())
}
