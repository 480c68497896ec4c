/**
 * Helpers for building operators that have no concurrency of their own, and only apply a function to each value that
 * the next step requests. `filter`, `mapPayload` without options, and the failure policies such as `retryLater` are
 * built on them.
 */

import type { Observable } from 'rxjs'
import type { Delivery } from '../../contract/api/delivery.ts'
import { PipelineError } from '../../contract/errors/errors.ts'
import { DONE, eachOf, type Reader, type Result, type StandingOrder } from '../../engine/async/reader.ts'
import { asFlow, type BaseFlow, DerivedFlow } from '../../engine/border/flow.ts'
import type { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import type { Policies } from '../../engine/delivery/failure/policies.ts'
import { assertDelivery, mapDeliveries } from '../../engine/delivery/stream-values.ts'
import type { Scope } from '../../engine/source/scope.ts'
import { type Apply, type Compute, LoneStep } from '../../engine/stages/lone-call.ts'
import { InputOrder } from '../keys/input-order.ts'
import { mayHaveOwnLanes, OwnLanes } from '../keys/own-lanes.ts'

/**
 * A delivery or a batch of deliveries, which is what failure policies such as `retryLater` accept. If this name appears
 * in a compile error, the operator is probably placed after the handler, where the pipeline emits the handler's
 * results. Move it before the handler.
 */
export type DeliveriesBeforeTheHandler = Delivery<unknown> | readonly Delivery<unknown>[]

/**
 * Maps a value, or drops it by returning `undefined`. If the function throws, the whole flow fails. A returned promise
 * must never reject.
 */
type Change<T, R> = (value: T, index: number) => R | undefined | Promise<R | undefined>

/** Makes a flow that passes each value through a function. */
export function transform<T, R>(source: Observable<T>, change: Change<T, R>): BaseFlow<R> {
  const flow = asFlow(source)
  return new DerivedFlow(flow.clock, (scope) => new TransformReader(flow.read(scope), change), flow.isHandled)
}

/**
 * Implements `filter` and `mapPayload` without options. `compute` is the user's function, which may be async, and
 * `apply` turns its result into the delivery to emit. If `compute` throws or rejects, only that delivery fails, and the
 * flow continues.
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
 * Builds an operator that attaches a failure policy to each delivery. `name` appears in error messages, and `add`
 * extends the delivery's existing policies. `passOn` then gets each value, and may delay or drop it.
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
      // Cache the last result, because the deliveries of one source all share the same policies object.
      let last: { readonly before: Policies; readonly policies: Policies } | undefined
      const addTo = (delivery: DeliveryHandle<unknown>): DeliveryHandle<unknown> => {
        if (last?.before !== delivery.policies) last = { before: delivery.policies, policies: add(delivery.policies) }
        return delivery.with(delivery.payload, last)
      }
      // Also pass the policy upstream, through the scope. It must apply to deliveries that fail in an upstream stage,
      // and so never reach this operator.
      const reader = flow.read(scope.withPolicy(add))
      return new TransformReader<V, V>(reader, (value) => passOn(mapDeliveries(value, addTo), scope))
    })
  }
}

class TransformReader<T, R> implements Reader<R> {
  readonly source: Reader<T>
  readonly change: Change<T, R>
  #index = 0
  /** How many `next()` calls are waiting for an async `change` to resolve. */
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

  /**
   * Reports the end of the source only after all pending calls of the async `change` function have resolved. After
   * `take`, the end can arrive first, and a reader such as `batch` would finish without the last values.
   */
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

  /**
   * Pushes each value to the observer without backpressure. Once `change` has returned a promise, each later value
   * waits for the previous one, to keep the order.
   */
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
