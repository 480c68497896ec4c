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
 * The object that calls a user's function for one message or batch. In its methods, `callNumber` counts the
 * `retryInPlace` calls within one delivery, starting at 1.
 */
export type Caller = Calls<unknown>

/**
 * Why a call is repeated. That decides whether the repeat may see the changes that the last call made to its payload.
 *
 * - `'asked'`: the user has asked for the repeat, as with `retryInPlace`. The payload keeps its changes, because the
 *   function may note its progress there.
 * - `'outage'`: the call is waiting out an outage in the worker. If the payload has changed, the message can be
 *   requeued instead.
 * - `'needed'`: a failed batch is retried in groups to find its bad message, or releasing the message after a
 *   `RetryAfter` would waste work.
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
  /** The call's messages that are already settled or aborted. */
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

  /**
   * Fails a message that will not be called again. After a `RetryAfter`, releases it instead, without counting an
   * attempt.
   */
  readonly end: Settle = (member) => fail(member, this.error, this.refusal && releaseOf(member, this.refusal))

  /**
   * Handles a `RetryAfter`: either repeats the call after the wait, or releases its messages. `onGoBack` is called
   * before a release.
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

/**
 * Calls the user's function again. A message is released instead if it was aborted meanwhile, its consumer is shutting
 * down, or a cooldown or an open circuit now blocks it.
 */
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
 * Whether the function should still be called again for this message. During a shutdown it is not, except for a row of
 * a split message, or a message that `mapParts` has rejoined. Releasing either could repeat finished rows.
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
