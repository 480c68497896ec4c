/**
 * Runs the user's function of a `filter`, or of a `mapPayload` without options. These calls share the handling of
 * cooldowns and outages with all other calls (`Calls` in `../step/work.ts`), but differ in three ways. They have no
 * concurrency limit of their own. They may be synchronous. And an ordinary error travels downstream with its message,
 * where failure policies such as `retryLater` handle it.
 */

import { isolate } from '../../contract/runtime/background.ts'
import { isThenable } from '../async/thenable.ts'
import { PartClaim } from '../claim/part-claim.ts'
import type { AnyDelivery, Deliveries, DeliveryHandle } from '../delivery/delivery.ts'
import { decide } from '../delivery/failure/decide.ts'
import { laneMsLeft } from '../delivery/failure/ends.ts'
import { joinPolicies, type Policies } from '../delivery/failure/policies.ts'
import { fail, type Settle } from '../delivery/failure/settle.ts'
import { giveUpOrderIfOvertaken } from '../recovery/cooldowns/followers.ts'
import { keepingOrder, OrderedCooldowns } from '../recovery/cooldowns/ordered-cooldowns.ts'
import { meetRefusal, releaseOf, sendBack } from '../recovery/cooldowns/refusal.ts'
import type { RefusedCall } from '../recovery/cooldowns/rules.ts'
import { StepCooldowns } from '../recovery/cooldowns/step-cooldowns.ts'
import { lanesOf } from '../source/demand.ts'
import type { Scope } from '../source/scope.ts'
import { tellCircuits } from '../step/call-end.ts'
import { CallWithoutLane } from '../step/call-without-lane.ts'
import { RateCharges } from '../step/rates/rate-charges.ts'
import { Step } from '../step/step.ts'
import { type Called, Calls } from '../step/work.ts'

export type Compute<T, A> = (delivery: DeliveryHandle<T>, index: number) => A | PromiseLike<A>
export type Apply<T, R, A> = (
  delivery: DeliveryHandle<T>,
  answer: A,
) => DeliveryHandle<R> | undefined | Promise<undefined>

/** The changed delivery, or `undefined` if the delivery has ended and nothing is emitted. */
type Changed<R> = Called<DeliveryHandle<R>>

/** The state of one subscription to a `filter` or a `mapPayload` without options. */
export class LoneStep<T, R, A> extends Step<string> {
  readonly compute: Compute<T, A>
  readonly apply: Apply<T, R, A>
  readonly policiesBehind: Policies

  constructor(
    name: string,
    scope: Scope,
    compute: Compute<T, A>,
    apply: Apply<T, R, A>,
    { buffersResults }: { readonly buffersResults: boolean },
  ) {
    const { wantsOrder, step } = scope.demand
    // This operator has no concurrency of its own, so use that of the next one. Each delivery that waits here leaves
    // one of that operator's concurrency slots idle.
    const site = { lanes: () => (step ? lanesOf(step) : 1), isInBranch: scope.inlet !== undefined }
    const stage = wantsOrder ? ({ order: 'ordered' } as const) : undefined
    const cooldowns = stage && buffersResults ? new OrderedCooldowns() : new StepCooldowns(stage)
    super(undefined, name, undefined, site, cooldowns)
    this.compute = compute
    this.apply = apply
    this.policiesBehind = scope.policies
  }

  change(delivery: DeliveryHandle<T>, index: number): Changed<R> {
    const { held, passage } = delivery
    if (passage.failure) return failed(delivery, passage.failure.error)
    const call = new LoneCall(this, delivery, index)
    if (!(this.cooldowns instanceof OrderedCooldowns)) return call.run()
    const unfinishedCalls = this.cooldowns.calls
    // A downstream `oneAtATime` makes later results wait for this call. If a `RetryAfter` released this message, those
    // results would have to be thrown away too. So register the call with the rules that try to avoid such releases.
    const { callsPassed } = held
    const onEnd = (): void => unfinishedCalls.delete(call.deliveries, held.callsPassed > callsPassed)
    unfinishedCalls.add(call.deliveries)
    const changed = call.run()
    if (changed instanceof Promise) void changed.then(onEnd)
    else onEnd()
    return changed
  }
}

class LoneCall<T, R, A> extends Calls<DeliveryHandle<R>> {
  public delivery: DeliveryHandle<T>
  readonly index: number
  declare readonly step: LoneStep<T, R, A>

  constructor(step: LoneStep<T, R, A>, delivery: DeliveryHandle<T>, index: number) {
    // Attach the downstream failure policies only if they include `outlastOutages`, which must see this call. Attaching
    // them copies the delivery, which is too costly to do for every call.
    const { policiesBehind } = step
    super(
      [policiesBehind.outages && !delivery.policies.outages ? withPolicies(delivery, policiesBehind) : delivery],
      step,
    )
    this.delivery = delivery
    this.index = index
  }

  run(): Changed<R> {
    if (!isWanted(this.delivery)) return undefined
    const changed = this.attempt(this.deliveries, 1)
    if (!this.outages) return changed
    return changed instanceof Promise ? changed.then((result) => this.#finish(result)) : this.#finish(changed)
  }

  async settle(_: Deliveries, settle: Settle): Promise<void> {
    const { held } = this.delivery
    if (held.isHeld) await settle(this.delivery).catch((error) => held.reporter.onError(error))
  }

  pay(): Promise<void> | undefined {
    return this.watch.calls > 0 ? RateCharges.payRepeat(this.delivery) : undefined
  }

  protected tryResume(member: AnyDelivery): boolean {
    return member.held.isHeld && isWanted(member)
  }

  protected callNow(members: Deliveries): Changed<R> {
    if (this.inputs.copies) this.delivery = this.inputs.withCopies(this.delivery)
    const { delivery, step } = this
    const { held } = delivery
    if (held instanceof PartClaim) held.onCallBegan(step)
    try {
      const answer = isolate(() => step.compute(delivery, this.index))
      if (!isThenable(answer)) return this.#onAnswer(answer)
      // Tell the operator's call observers only about async calls. A synchronous function calls no service, so there is
      // nothing to measure.
      this.watch.observe(members)
      const call = new CallWithoutLane(held)
      const applied = Promise.resolve(answer).then((value) => {
        call.end()
        tellCircuits([delivery])
        held.onCallPassed()
        return this.#onAnswer(value as A)
      })
      const outcome = applied.catch((error) => {
        call.end()
        return this.#onError(error)
      })
      return call.whileWanted(outcome)
    } catch (error) {
      return this.#onError(error)
    }
  }

  /**
   * Returns `result` if there is one. Otherwise the message may be staying here to wait out an outage, and this returns
   * the promise of its repeated call.
   */
  #finish(result: DeliveryHandle<R> | undefined): Changed<R> {
    const outlasting = this.outlast()
    return result ?? outlasting
  }

  #onAnswer(answer: A): Changed<R> {
    const { delivery } = this
    if (delivery.held instanceof PartClaim) delivery.held.onCallSucceeded()
    this.watch.end(this.deliveries)
    return this.step.apply(delivery, answer)
  }

  /**
   * Handles a failed call. A `RetryAfter` or an outage is handled right here, because later messages could overtake
   * this one while it travelled downstream. Any other error is attached to the delivery and passed downstream, where
   * the failure policies handle it.
   */
  #onError(error: unknown): Changed<R> {
    const { delivery, step } = this
    const { held } = delivery
    const mayStay = held.isHeld && !held.abortReason
    this.watch.end(this.deliveries, { error })
    const refusal = meetRefusal([delivery], error, { step })
    if (refusal) return this.#onRefusal(error, refusal, mayStay)
    const judged = withPolicies(delivery, step.policiesBehind)
    if (!mayStay || !judged.policies.outages?.symptomOf(judged, error)) return failed(delivery, error)
    return decide(judged, error, undefined, step).then(
      async (decision) => void (await this.recovery.fail(judged, error, decision)),
    )
  }

  #onRefusal(error: unknown, met: RefusedCall, mayStay: boolean): Changed<R> {
    if (!this.step.cooldowns.stage) giveUpOrderIfOvertaken(this.delivery.root)
    const refusal = keepingOrder(met, this.step.cooldowns)
    const repeat = mayStay && this.recovery.tryStay(this.deliveries, refusal, met.inPlace)
    if (repeat) return this.attempt(this.deliveries, 1, repeat)
    if (refusal.limitMs <= Math.max(0, laneMsLeft(this.delivery.root))) return sendBack(this.delivery.held, refusal)
    const end: Settle = (delivery) => fail(delivery, error, releaseOf(delivery, refusal))
    return this.settle(this.deliveries, end).then(() => undefined)
  }
}

/**
 * Whether the user's function should still be called. It is not called if its result would be dropped anyway, for
 * example because the message was cancelled.
 */
function isWanted(delivery: AnyDelivery): boolean {
  return !(delivery.held.isHeldBack || delivery.held.isTooLate || delivery.root.isCancelled) || delivery.tryDeliver()
}

function withPolicies(delivery: AnyDelivery, behind: Policies): AnyDelivery {
  return delivery.with(delivery.payload, { policies: joinPolicies(delivery.policies, behind) })
}

function failed(delivery: AnyDelivery, error: unknown): DeliveryHandle<never> {
  return delivery.with(undefined as never, { failure: { error } })
}
