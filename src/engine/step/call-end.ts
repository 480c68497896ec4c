/**
 * Classifies how one call of a user's function has ended: it succeeded, failed, was cancelled, threw a `RetryAfter`
 * ("refused"), or requeued its message without using an attempt ("postponed"). The performance report, `isolateKeys`,
 * `adaptive`, `outlastOutages` and `circuitBreaker` all use this one classification, so that they cannot disagree about
 * a call.
 */

import { isBatchError } from '../../contract/errors/batch-error.ts'
import { cooldownMsOf } from '../../contract/errors/cooldown.ts'
import type { AnyDelivery, Deliveries } from '../delivery/delivery.ts'
import { isMemberErrors, MemberErrors } from '../recovery/batches/member-errors.ts'

/**
 * How a call has ended. Besides `'succeeded'` and `'failed'`:
 *
 * - `'postponed'`: the function requeued its message without using an attempt, as polling does.
 * - `'refused'`: the function threw a `RetryAfter`.
 * - `'cancelled'`: a shutdown, a cancel or a lost lease aborted the call, so it says nothing about the health of the
 *   service that it called.
 */
export type Ending = 'succeeded' | 'postponed' | 'failed' | 'refused' | 'cancelled'

export interface CallEnd {
  /**
   * The outcome of the call as a whole. A batch counts as succeeded if at least half of its messages have. Otherwise a
   * single bad message would make any large batch count as failed.
   */
  readonly as: Ending
  readonly succeeded: Deliveries
  /** One error for each failed message, or a single error if a batch has failed as a whole. */
  readonly errors: readonly unknown[]
}

const NONE: readonly never[] = []

export const CANCELLED: CallEnd = { as: 'cancelled', succeeded: NONE, errors: NONE }

/** Classifies a call. Omit `thrown` if the function returned, in which case it may have settled its messages itself. */
export function endOfCall(members: Deliveries, thrown?: { readonly error: unknown }): CallEnd {
  if (!thrown) return members.every(isFlawless) ? new Success(members) : endOfReturn(members)
  const { error } = thrown
  if (isMemberErrors(error)) return endOfReturn(members, error)
  // A client library may throw any error when it is aborted, so that error says nothing about the service.
  if (members.some(isCancelled)) return CANCELLED
  if (!isBatchError(error)) return { as: endingBy(error), succeeded: NONE, errors: [error] }
  const errors = Array.from(error.failed ?? members, () => error.cause)
  return { as: errors.length > members.length / 2 ? endingBy(error.cause) : 'succeeded', succeeded: NONE, errors }
}

/**
 * Reports each message that has succeeded in this call to its circuit breakers. Call it when the user's function has
 * returned, before the messages are acked or passed downstream.
 */
export function tellCircuits(members: Deliveries): void {
  for (const member of members)
    if (member.policies.circuits && endingOf(member) === 'succeeded')
      for (const circuit of member.policies.circuits) circuit.onPassed(member.held, members.length)
}

/**
 * A class instead of an object literal, so that V8 does not allocate these short-lived objects in its old generation
 * ("pretenuring").
 */
class Success implements CallEnd {
  readonly succeeded: Deliveries
  readonly as = 'succeeded'
  readonly errors = NONE
  constructor(succeeded: Deliveries) {
    this.succeeded = succeeded
  }
}

function endOfReturn(members: Deliveries, returned = new MemberErrors()): CallEnd {
  const endings = members.map((member) => (returned.has(member) ? endingBy(returned.get(member)) : endingOf(member)))
  const others = endings.filter((ending) => ending !== 'succeeded')
  const ofMost = others.length > members.length / 2 ? (others[0] as Ending) : 'succeeded'
  return {
    as: members.some(isCancelled) ? 'cancelled' : ofMost,
    succeeded: members.filter((_, index) => endings[index] === 'succeeded'),
    errors: [...returned.values(), ...members.flatMap(ownErrorsOf)],
  }
}

/** Returns the outcome for one message of a call that has returned without throwing. */
function endingOf({ held }: AnyDelivery): Ending {
  const { ownEnd, abortReason } = held.handlers
  if (ownEnd) return typeof ownEnd === 'object' ? endingBy(ownEnd.error) : ownEnd
  if (held.endedAs === 'acked') return 'succeeded'
  if (abortReason) return 'cancelled'
  return held.isOver ? 'failed' : 'succeeded'
}

/**
 * Returns the error, if any, with which the user's function has itself failed this message, for example by calling
 * `fail()`. A `requeue()` counts as an error only if it made a dead letter, because a handler that polls requeues on
 * purpose.
 */
function ownErrorsOf({ held: { handlers, endedAs } }: AnyDelivery): unknown[] {
  if (typeof handlers.ownEnd === 'object') return [handlers.ownEnd.error]
  return endedAs === 'dead-lettered' ? [undefined] : []
}

function endingBy(error: unknown): Ending {
  return cooldownMsOf(error) === undefined ? 'failed' : 'refused'
}

function isFlawless(member: AnyDelivery): boolean {
  return endingOf(member) === 'succeeded' && !member.held.handlers.abortReason
}

function isCancelled({ held }: AnyDelivery): boolean {
  return held.abortReason !== undefined
}
