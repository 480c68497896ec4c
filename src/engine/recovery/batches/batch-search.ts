/**
 * Handles a failed call for a batch. It searches for the members (the messages of the batch) that are at fault, so that
 * only they lose an attempt. `../recovery.ts` calls this class, and then retries or fails each such message as if it
 * had failed alone. Decision 0056 in `docs/decisions` has the reasons.
 *
 *     if the call                               then the search
 *     threw a `RetryAfter`                      lets all members wait
 *     ended because one member was aborted      repeats the call with the other members
 *     has only one unsettled member             hands that member to `../recovery.ts`
 *     named its bad members                     fails those, and repeats the call with the others
 *     found a service down                      lets the members that need that service wait
 *     failed in any other way                   repeats the call for each quarter of the batch
 *
 *   group-size.ts       makes the groups smaller where bad members are frequent
 *   failed-batches.ts   divides a batch before its first call, if it has members from an earlier search
 */
import { isBatchError } from '../../../contract/errors/batch-error.ts'
import { cooldownMsOf } from '../../../contract/errors/cooldown.ts'
import { CancelledError } from '../../../contract/errors/errors.ts'
import { without } from '../../async/without.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { decide } from '../../delivery/failure/decide.ts'
import { report } from '../../delivery/failure/failed-event.ts'
import { type Decision, isOutage } from '../../delivery/failure/policies.ts'
import type { Settle } from '../../delivery/failure/settle.ts'
import { fail } from '../../delivery/failure/settle.ts'
import { type Caller, type FailedCall, type Repeat, runAgain, waitForRetry } from '../failed-call.ts'
import type { Outages } from '../outages/outages.ts'
import { GroupSize } from './group-size.ts'
import type { MemberErrors } from './member-errors.ts'

/**
 * A call number beyond any `retryInPlace` limit. It is used when a failed batch is retried in smaller groups. The whole
 * batch has already had its retries, so the groups get none.
 */
const NO_RETRY = Number.POSITIVE_INFINITY

export class BatchSearch {
  readonly caller: Caller
  /**
   * Set once the call for one group of the batch has got a `RetryAfter`, and its messages were released. The batch's
   * remaining messages are then released with this function, without a call.
   */
  #goBack: Settle | undefined
  /** Set while a failed batch is being retried in smaller groups. */
  #groupSize: GroupSize | undefined
  #failedCalls = 0

  constructor(caller: Caller) {
    this.caller = caller
  }

  /**
   * Calls the user's function once for each group of a batch that contains messages which have failed before. One call
   * for the whole batch would fail again, and restart the search for the bad message.
   */
  async resume(groups: readonly Deliveries[]): Promise<void> {
    const { failedBatches } = this.caller.step
    // A message that an earlier search has narrowed down to a group of one gets no `retryInPlace`, whose calls could
    // hit the rate limit again and again.
    for (const group of groups)
      await this.#runGroup(group, group.length === 1 && failedBatches.hasAny(group) ? NO_RETRY : 1)
    failedBatches.forgetFinished(this.caller.deliveries)
  }

  /**
   * Handles one failed call for a batch, or for a group of its messages. Resolves when those messages have been settled
   * or passed downstream.
   */
  async narrowDown(call: FailedCall): Promise<void> {
    const { unsettled, refusal, error } = call
    const { failedBatches } = this.caller.step
    const blamed = blamedBy(call)
    const isWhole = unsettled.length > 1 && blamed.length === 0
    this.#failedCalls += 1
    if (!refusal && isWhole) failedBatches.add(unsettled)
    else if (!refusal) failedBatches.forget(unsettled)

    if (refusal) await call.waitOut(refusal, () => this.#onGoBack(call))
    else if (blamed.length === 0 && wasInterrupted(call)) await this.#runAgain(unsettled, call.number)
    else if (unsettled.length <= 1) await this.#handOver(call)
    // A smaller group has failed too, so divide it further without asking the failure policies. They have already seen
    // the error of the whole batch, and a circuit breaker must not count it again for each group.
    else if (isWhole && this.#groupSize) await this.#runInGroups(unsettled, error, this.#groupSize)
    else await this.#askPolicies(call, blamed)
    failedBatches.forgetFinished(unsettled)
  }

  /**
   * Handles a call that has returned a separate error for some messages of a batch. The failure policies decide for
   * each of those messages, but a circuit breaker counts only one failure. The messages that get a `retryInPlace` share
   * one call.
   */
  async onMemberErrors(errors: MemberErrors, callNumber: number): Promise<void> {
    const limited = [...errors.keys()].filter((member) => cooldownMsOf(errors.get(member)) !== undefined)
    const failed = without([...errors.keys()], limited)
    const delays = new Map<AnyDelivery, number>()
    const failOne = async (member: AnyDelivery, index: number): Promise<unknown> => {
      const error = errors.get(member)
      const decision = await decide(index === 0 ? member : withoutCircuits(member), error, callNumber)
      if (decision.kind !== 'again') return this.#fail(member, error, decision)
      report(member, error, decision)
      return delays.set(member, decision.delayMs)
    }
    await Promise.all(failed.map(failOne))
    if (limited.length > 0)
      await this.caller.recovery.recover(
        limited,
        limited.map((member) => errors.get(member)).reduce(longerWait),
        callNumber,
      )
    const retried = failed.filter((member) => delays.has(member))
    if (retried.length > 0) await this.#retry(retried, Math.max(...delays.values()), callNumber)
  }

  #onGoBack({ refusal, end }: FailedCall): void {
    if (!refusal?.isForLimitOnly) this.#goBack = end
  }

  #handOver(call: FailedCall): Promise<unknown> {
    const [member] = call.unsettled
    if (member) {
      this.#groupSize?.onBadMember()
      this.caller.step.failedBatches.onFailedAlone()
    }
    return this.caller.recovery.recoverMessage(member ?? (call.members[0] as AnyDelivery), call)
  }

  /**
   * Asks the failure policies about one message of a failed batch, and applies their decision to the whole call.
   * `blamed` lists the messages that the error names, if any.
   */
  async #askPolicies(call: FailedCall, blamed: Deliveries): Promise<unknown> {
    const { unsettled, error, number } = call
    const first = unsettled[0] as AnyDelivery
    // If the error names no message, the first one only stands in for the batch. Hide `outlastOutages` then, which
    // would record the failure against that particular message.
    const decision = await decide(blamed[0] ?? withoutOutages(first), error, number)

    if (decision.kind === 'again') {
      for (const member of blamed) report(member, error, decision)
      reportBatch(without(unsettled, blamed), error, unsettled.length, decision.delayMs)
      return this.#retry(unsettled, decision.delayMs, number)
    }
    if (decision.kind === 'release')
      return this.caller.settle(unsettled, (member) => fail(member, error, decision), error)
    const { outages } = first.policies
    if (unsettled.every(({ policies }) => policies.outages) && outages?.symptomOf(first, error))
      return this.#onOutage(call, blamed, decision, outages)
    if (blamed.length === 0) return this.#search(unsettled, error)

    const failOne: Settle = (member) =>
      member === blamed[0] ? fail(member, error, decision) : fail(withoutCircuits(member), error)
    await this.caller.settle(blamed, failOne, error)
    return this.#runAgain(without(unsettled, blamed), number)
  }

  /**
   * Handles a batch's error that looks like an outage. If the error names messages, those fail, and the call is
   * repeated with the others. Otherwise, if the messages need different services, the function is called separately for
   * each service. If they all need one service, and it is certainly down, no message is at fault, and all of them wait.
   */
  async #onOutage(
    { unsettled, error, number }: FailedCall,
    blamed: Deliveries,
    decision: Decision,
    outages: Outages,
  ): Promise<void> {
    const first = unsettled[0] as AnyDelivery
    const groups = outages.byService(unsettled)
    const isDown = groups.length === 1 && outages.symptomOf(first, error) === 'down' && !('isBlamed' in decision)
    const failed = blamed.length > 0 || !isDown ? blamed : unsettled
    const failOne = async (member: AnyDelivery): Promise<unknown> =>
      this.#fail(member, error, member === blamed[0] ? decision : await decide(withoutCircuits(member), error))
    await Promise.all(failed.map(failOne))
    if (failed.length > 0) return this.#runAgain(without(unsettled, failed), number)
    if (groups.length === 1) return this.#search(groups[0] as Deliveries, error)

    reportBatch([first], error, unsettled.length)
    for (const group of groups) {
      const inOrder = unsettled.filter((member) => group.includes(member))
      await this.#runGroup(inOrder, NO_RETRY)
      // A `RetryAfter` from one service does not apply to the next service.
      this.#goBack = undefined
    }
  }

  async #search(members: Deliveries, error: unknown): Promise<void> {
    this.#groupSize = new GroupSize(members.length)
    await this.#runInGroups(members, error, this.#groupSize)
    this.#groupSize = undefined
  }

  /**
   * Calls the user's function for successive groups of the messages. A group that fails is divided again, because
   * `narrowDown` calls this method for it.
   */
  async #runInGroups(members: Deliveries, error: unknown, size: GroupSize): Promise<void> {
    // Report the error now. If every group succeeds, it would otherwise never be seen.
    reportBatch(members.slice(0, 1), error, members.length)
    for (let at = 0; at < members.length;) {
      const group = members.slice(at, at + size.after(members.length))
      const failedBefore = this.#failedCalls
      await this.#runGroup(group, NO_RETRY)
      if (this.#failedCalls === failedBefore) size.onGoodMembers(group.length)
      at += group.length
    }
  }

  /**
   * Calls the user's function for one group of a failed batch. That counts as progress for all messages of the batch,
   * or those still waiting for their group could exceed `maxLeaseMs`.
   */
  #runGroup(group: Deliveries, callNumber: number): Promise<unknown> {
    const now = group[0]?.held.queue.clock.now() ?? 0
    for (const { root } of this.caller.deliveries) root.lease.keepAlive(now)
    return this.#runAgain(group, callNumber)
  }

  async #retry(members: Deliveries, delayMs: number, callNumber: number): Promise<void> {
    await waitForRetry(this.caller, members, delayMs)
    await this.#runAgain(members, callNumber + 1, 'asked')
  }

  async #runAgain(members: Deliveries, callNumber: number, repeat?: Repeat): Promise<void> {
    await (this.#goBack
      ? this.caller.settle(members, this.#goBack)
      : runAgain(this.caller, members, callNumber, repeat))
  }

  #fail(member: AnyDelivery, error: unknown, decision: Decision): Promise<unknown> | undefined {
    if (isOutage(decision)) this.caller.step.failedBatches.forget([member])
    return this.caller.recovery.fail(member, error, decision)
  }
}

/**
 * Returns the unsettled messages that a `BatchError` names. It compares their claims, because a function with a timeout
 * gets copies of the delivery objects.
 */
function blamedBy({ thrown, unsettled }: FailedCall): Deliveries {
  if (!isBatchError(thrown)) return []
  const claims = new Set(((thrown.failed ?? unsettled) as Deliveries).map(({ held }) => held))
  return unsettled.filter(({ held }) => claims.has(held))
}

/**
 * Whether a batch's call may have failed only because one of its messages was aborted by a shutdown, a cancel or a lost
 * lease. The other messages are not at fault then.
 */
function wasInterrupted({ unsettled, others }: FailedCall): boolean {
  return unsettled.length > 0 && others.some(mayHaveEndedCall)
}

/**
 * Whether the abort of this message may have made its batch's call fail. A shutdown always may, because it can also
 * close the clients that the call uses. Any other abort may only if user code has asked for the message's signal.
 */
function mayHaveEndedCall({ held: { abortReason, handlers } }: AnyDelivery): boolean {
  return abortReason instanceof CancelledError || (abortReason !== undefined && handlers.hasSignal)
}

function withoutOutages(member: AnyDelivery): AnyDelivery {
  const { payload, policies } = member
  return policies.outages ? member.with(payload, { policies: { ...policies, outages: undefined } }) : member
}

function withoutCircuits(member: AnyDelivery): AnyDelivery {
  return member.with(member.payload, { policies: { ...member.policies, circuits: [] } })
}

function longerWait(one: unknown, other: unknown): unknown {
  return Number(cooldownMsOf(other)) > Number(cooldownMsOf(one)) ? other : one
}

/** Reports that these messages were in a failed batch, and will be called again. */
function reportBatch(members: Deliveries, error: unknown, batchSize: number, delayMs = 0): void {
  for (const member of members) report(member, error, { kind: 'again', delayMs }, { batchSize })
}
