/**
 * Operators that change values on their way: each is a function around `next()`.
 */

import type { Observable } from 'rxjs'
import type { Delivery } from '../../contract/api/delivery.ts'
import { PipelineError } from '../../contract/errors/errors.ts'
import { DONE, eachOf, type Reader, type Result, type StandingOrder } from '../../engine/async/reader.ts'
import { asFlow, type BaseFlow, DerivedFlow } from '../../engine/border/flow.ts'
import { assertDelivery, type DeliveryHandle, mapDeliveries } from '../../engine/delivery/delivery.ts'
import type { Policies } from '../../engine/delivery/failure/policies.ts'
import type { Scope } from '../../engine/source/scope.ts'
import { type Apply, type Compute, LoneStep } from '../../engine/stages/lone-call.ts'
import { InputOrder } from '../keys/input-order.ts'
import { mayHaveOwnLanes, OwnLanes } from '../keys/own-lanes.ts'

/** The values that failure policies accept. The results of a handler are none of these, and the compiler shows this name in its error. */
export type DeliveriesBeforeTheHandler = Delivery<unknown> | readonly Delivery<unknown>[]

/** Changes a value, or drops it by returning `undefined`. If it throws, the flow fails. It must not reject. */
type Change<T, R> = (value: T, index: number) => R | undefined | Promise<R | undefined>

/** Makes a flow that passes each value through a function. */
export function transform<T, R>(source: Observable<T>, change: Change<T, R>): BaseFlow<R> {
  const flow = asFlow(source)
  return new DerivedFlow(flow.clock, (scope) => new TransformReader(flow.read(scope), change), flow.isHandled)
}

/**
 * Changes deliveries by a function of the user, which may be async. If it throws or rejects, the delivery has failed,
 * and the stream continues.
 */
export function changeDeliveries<T, R, A>(
  name: 'filter' | 'mapPayload',
  source: Observable<Delivery<T>>,
  compute: Compute<T, A>,
  apply: Apply<T, R, A>,
): BaseFlow<Delivery<R>> {
  const flow = asFlow(source)
  const read = (scope: Scope): Reader<Delivery<R>> => {
    const order = scope.order && { ...scope.order, isMapped: scope.order.isMapped || name === 'mapPayload' }
    const feedsStage = scope.demand.stage !== 'oneAtATime'
    const isPayloadFinal = !order?.isMapped && !feedsStage
    const turns =
      order && (isPayloadFinal || !order.keys.readsPayload) ? new InputOrder(order.keys, feedsStage) : undefined
    const watch = order?.keys.watch()
    const step = new LoneStep(name, scope, compute, apply, { buffersResults: turns !== undefined })

    let isAsync = false
    const change: Change<Delivery<T>, Delivery<R>> = (value, index) => {
      assertDelivery<T>(value, name)
      if (turns && !value.held.isHeld) return value as never
      const changed = step.change(value, index)
      isAsync ||= changed instanceof Promise
      if (isAsync) watch?.(value, index)
      return turns ? turns.keep(value, changed) : changed
    }

    if (mayHaveOwnLanes(scope)) return new OwnLanes(step, flow, scope, change)
    return new TransformReader(flow.read(order ? scope.with({ order }) : scope), change)
  }
  return new DerivedFlow(flow.clock, read, flow.isHandled)
}

/**
 * Makes an operator that adds a failure policy to each delivery. Error messages contain `name`. `passOn` gets each value after that, and
 * may hold it back.
 */
export function policyOperator(
  name: string,
  add: (before: Policies) => Policies,
  passOn: <V>(value: V, scope: Scope) => V | Promise<V | undefined> = (value) => value,
) {
  return <V>(source: Observable<V>): BaseFlow<V> => {
    const flow = asFlow(source)
    if (flow.isHandled)
      throw new PipelineError(`${name}() comes after the handler, where it has no effect: move it before the handler`)
    return new DerivedFlow(flow.clock, (scope) => {
      // The deliveries of one source share their policies.
      let last: { readonly before: Policies; readonly policies: Policies } | undefined
      const addTo = (delivery: DeliveryHandle<unknown>): DeliveryHandle<unknown> => {
        if (last?.before !== delivery.policies) last = { before: delivery.policies, policies: add(delivery.policies) }
        return delivery.with(delivery.payload, last)
      }
      // A stage and a consumer decide on failures before their deliveries have come this far.
      const reader = flow.read(scope.withPolicy(add))
      return new TransformReader<V, V>(reader, (value) => passOn(mapDeliveries(value, addTo), scope))
    })
  }
}

class TransformReader<T, R> implements Reader<R> {
  readonly source: Reader<T>
  readonly change: Change<T, R>
  #index = 0
  /** How many calls of `next()` wait for an async change. */
  #changing = 0
  #allChanged: PromiseWithResolvers<void> | undefined

  constructor(source: Reader<T>, change: Change<T, R>) {
    this.source = source
    this.change = change
  }

  get hasCredit(): boolean | undefined {
    return this.source.hasCredit
  }

  get credit(): number | undefined {
    return this.source.credit
  }

  async next(): Promise<Result<R>> {
    for (;;) {
      const { done, value } = await this.source.next()
      if (done) return this.#changing > 0 ? this.#endAfterChanges() : DONE
      const changed = this.change(value, this.#index++)
      this.#changing += 1
      const result = changed instanceof Promise ? await changed : changed
      this.#changing -= 1
      if (this.#changing === 0) this.#allChanged?.resolve()
      if (result !== undefined) return { done: false, value: result }
    }
  }

  /** After `take`, the end comes while the last values are being changed. A reader such as `batch` would leave without them. */
  async #endAfterChanges(): Promise<Result<R>> {
    this.#allChanged ??= Promise.withResolvers<void>()
    await this.#allChanged.promise
    return DONE
  }

  takeStandingOrder(order: StandingOrder): boolean {
    return this.source.takeStandingOrder?.(order) ?? false
  }

  return(): Promise<unknown> {
    return this.source.return()
  }

  /** Passes values on at once. After a value whose change is async, all others wait for it, to keep their order. */
  async each(observer: (value: R) => void): Promise<void> {
    let last: Promise<void> | undefined
    const pass = (value: R | undefined) => {
      if (value !== undefined) observer(value)
    }
    const onValue = (value: T): void => {
      const changed = this.change(value, this.#index++)
      if (last === undefined && !(changed instanceof Promise)) return pass(changed)
      const before = last
      last = Promise.resolve(changed).then(async (result) => {
        await before
        pass(result)
      })
    }

    await new Promise((resolve, reject) => {
      eachOf(this.source, (value) => {
        try {
          onValue(value)
        } catch (error) {
          reject(error)
        }
      }).then(resolve, reject)
    })
    await last
  }
}
