/**
 * Describes one failed call of a user's function: its error, and which of its messages ("members") are still unsettled.
 * The file also has the helpers that repeat a call. `recovery.ts` uses them for single messages, and
 * `batches/batch-search.ts` for batches.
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

/**
 * The object that makes a step's calls for one value. In its methods, `callNumber` counts the `retryInPlace` calls
 * within one delivery, starting at 1.
 */
export type Caller = Calls<unknown>

/**
 * Why a call is repeated. That decides whether the repeat may see the changes that the last call made to its payload.
 *
 * - `'asked'`: the user has asked for the repeat, so the payload may record the call's progress, and keeps its changes.
 * - `'outage'`: the call waits out an outage in its lane, and the message could wait in its store instead.
 * - `'needed'`: a batch is being searched for its bad member, or a release after a `RetryAfter` would waste work.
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

  /** Fails a member that does not run again. After a `RetryAfter`, releases it instead, without counting an attempt. */
  readonly end: Settle = (member) => fail(member, this.error, this.refusal && releaseOf(member, this.refusal))

  /**
   * Handles a `RetryAfter`: repeats the call after the wait, or releases the members. `onGoBack` is called before a
   * release.
   */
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

/** Calls the function again. A message that was aborted, stopped or blocked meanwhile is released instead. */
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

/**
 * Whether a member should still be called again. A part is, even while a shutdown drains, because its release would
 * repeat other work on its message.
 */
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
