/**
 * Recovers from a failed call of a handler: calls the handler again, or settles its messages by the failure policies.
 *
 * An error does not say which member of a batch is at fault, unless it is a `BatchError`. So the handler runs again, and only a
 * message that fails alone counts an attempt. A large batch of n runs in groups of √n first. One bad row in 500 then costs 47 calls,
 * and no row runs more than three times. Halving would need 19 calls, but repeat a row ten times, and double the calls in an outage.
 */

import { abortable } from 'abort-controller-x'
import { isBatchError } from '../../contract/batch-error.js'
import { cooldownMsOf } from '../../contract/checks.js'
import { CancelledError } from '../../contract/errors.js'
import { deferred } from '../async/deferred.js'
import { RELEASE } from '../claims/commands.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import { type Decision, decide, fail, report } from '../claims/failure.js'
import { noteRetry } from '../claims/repeats.js'
import type { StepCooldowns } from './step-cooldowns.js'

export type Deliveries = readonly DeliveryHandle<unknown>[]
export type Settle = (delivery: DeliveryHandle<unknown>) => Promise<unknown>

/** The number of a call under one claim, from 1. Or a call that searches a failed batch for the member at fault. */
export type CallNumber = number | 'group'

/** The number of a call after which `retryInPlace` allows no other. */
const LAST_CALL = Number.POSITIVE_INFINITY

/** Up to this size, groups would save too few calls. */
const MAX_UNGROUPED = 16

interface Worker {
  readonly cooldowns: StepCooldowns
  /** Calls the handler with these members of the value. Fulfils when they have ended. */
  attempt(deliveries: Deliveries, callNumber: CallNumber): Promise<unknown>
  settle(deliveries: Deliveries, settle: Settle, error?: unknown): Promise<unknown>
}

export class Recovery {
  /** A call has thrown this `RetryAfter`. The other members of the batch go back in the same way. */
  #retryAfter: unknown

  constructor(readonly worker: Worker) {}

  /** Fulfils when the deliveries have ended. Rejects with the error if there is no delivery that could fail. */
  async onFailure(deliveries: Deliveries, thrown: unknown, callNumber: CallNumber): Promise<void> {
    const [first] = deliveries
    if (!first) throw thrown
    // A handler may throw after its commit. Its message is acked then, and must not run again.
    if (deliveries.some(({ root }) => root.ackWatch))
      await Promise.all(deliveries.map(({ root }) => root.forgetTransaction()))
    const error = isBatchError(thrown) ? thrown.cause : thrown
    const unsettled = deliveries.filter(({ held }) => held.isHeld && !held.abortReason)
    const others = without(deliveries, unsettled)
    const blamed = blamedBy(thrown, unsettled)
    if (this.worker.cooldowns.tryBegin(unsettled, error)) await this.worker.attempt(unsettled, callNumber)
    // Each source of a batch has its own stop, and the first abort can end the call. That is no fault of the other members.
    else if (blamed.length === 0 && unsettled.length > 0 && others.some(isStopped))
      await this.#runAgain(unsettled, callNumber)
    // The policies have seen the error of the whole batch. A circuit must not count it again for each group.
    else if (callNumber === 'group' && unsettled.length > 1 && blamed.length === 0 && cooldownMsOf(error) === undefined)
      await this.#runEachAlone(unsettled, error)
    else await this.#askPolicies(blamed[0] ?? unsettled[0] ?? first, { unsettled, blamed, error, callNumber })
    await this.worker.settle(others, (delivery) => fail(delivery, error), error)
  }

  /** The policies of `first` decide for the whole call. */
  async #askPolicies(first: DeliveryHandle<unknown>, call: FailedCall): Promise<void> {
    const { unsettled, error, callNumber } = call
    const decision = await decide(first, error, callNumber === 'group' ? LAST_CALL : callNumber)
    if (decision.kind === 'release' && decision.cooldownMs !== undefined) this.#retryAfter = error
    if (unsettled.length === 0) report(first, error, decision)
    else await this.#carryOut(decision, call)
  }

  async #carryOut(decision: Decision, { unsettled, blamed, error, callNumber }: FailedCall): Promise<void> {
    if (decision.kind === 'again') {
      for (const { held } of unsettled) noteRetry(held)
      await reportAndPause(unsettled, error, decision.delayMs)
      await this.#runAgain(unsettled, Number(callNumber) + 1)
    } else if (unsettled.length === 1 || decision.kind === 'release')
      await this.worker.settle(unsettled, (delivery) => fail(delivery, error, decision), error)
    else if (blamed.length > 0) {
      const failOne: Settle = (delivery) =>
        delivery === blamed[0] ? fail(delivery, error, decision) : fail(withoutCircuits(delivery), error)
      await this.worker.settle(blamed, failOne, error)
      await this.#runAgain(without(unsettled, blamed), callNumber)
    } else if (unsettled.length > MAX_UNGROUPED) await this.#runInGroups(unsettled, error)
    else await this.#runEachAlone(unsettled, error)
  }

  async #runInGroups(members: Deliveries, error: unknown): Promise<void> {
    // Every group may succeed, and the error must not go unseen then.
    await reportAndPause(members.slice(0, 1), error, 0)
    const size = Math.ceil(Math.sqrt(members.length))
    let isUp = false
    for (let at = 0; at < members.length; ) {
      // In an outage each group would be one more call that fails. So members run alone until one succeeds.
      const group: Deliveries = members.slice(at, at + (isUp ? size : 1))
      const stagesBefore = group.map(({ held }) => held.stagesPassed)
      await this.#runAgain(group, 'group')
      isUp = group.some(({ held }, index) => held.endedAs === 'acked' || held.stagesPassed !== stagesBefore[index])
      at += group.length
    }
  }

  async #runEachAlone(members: Deliveries, error: unknown): Promise<void> {
    await reportAndPause(members, error, 0)
    for (const member of members) await this.#runAgain([member], LAST_CALL)
  }

  /** Runs the handler again. Releases a message instead whose work was stopped or held back meanwhile. */
  async #runAgain(deliveries: Deliveries, callNumber: CallNumber): Promise<void> {
    const { worker } = this
    if (this.#retryAfter) return void (await worker.settle(deliveries, (each) => fail(each, this.#retryAfter)))
    const wanted = deliveries.filter(isWanted)
    const unwanted = without(deliveries, wanted)
    await Promise.all([
      unwanted.length > 0 && worker.settle(unwanted, ({ held }) => held.settle(RELEASE)),
      wanted.length > 0 && worker.attempt(wanted, callNumber),
    ])
  }
}

interface FailedCall {
  readonly unsettled: Deliveries
  /** The unsettled deliveries that a `BatchError` names. */
  readonly blamed: Deliveries
  readonly error: unknown
  readonly callNumber: CallNumber
}

/** Compares claims, because a handler with a time limit gets deliveries of its own. */
function blamedBy(error: unknown, unsettled: Deliveries): Deliveries {
  if (!isBatchError(error)) return []
  const claims = new Set(((error.failed ?? unsettled) as Deliveries).map(({ held }) => held))
  return unsettled.filter(({ held }) => claims.has(held))
}

export function without(deliveries: Deliveries, some: Deliveries): Deliveries {
  const excluded = new Set(some)
  return deliveries.filter((delivery) => !excluded.has(delivery))
}

function withoutCircuits(delivery: DeliveryHandle<unknown>): DeliveryHandle<unknown> {
  return delivery.with(delivery.payload, { policies: { ...delivery.policies, circuits: [] } })
}

function isStopped({ held }: DeliveryHandle<unknown>): boolean {
  return held.abortReason instanceof CancelledError
}

function isWanted({ held, isHeldBack }: DeliveryHandle<unknown>): boolean {
  return !held.isStopping && !held.abortReason && !isHeldBack
}

/** Reports that the handler will run again, and waits until then. A cancel ends the pause. */
async function reportAndPause(deliveries: Deliveries, error: unknown, delayMs: number): Promise<void> {
  for (const delivery of deliveries) report(delivery, error, { kind: 'again', delayMs })
  const { held } = deliveries[0] as DeliveryHandle<unknown>
  if (delayMs <= 0 || deliveries.some(({ isHeldBack }) => isHeldBack)) return
  const pause = deferred()
  const timer = held.queue.clock.after(delayMs, pause.resolve)
  await abortable(held.signal, pause.promise).catch(() => timer.stop())
}
