/**
 * Finds, validates and replaces the deliveries in a value of a stream. Such a value is a single delivery, a batch (an
 * array of deliveries), or plain data that contains no delivery. Operators, sinks and the engine's steps use these
 * helpers to treat all three cases alike.
 */

import type { Delivery } from '../../contract/api/delivery.ts'
import { fromOtherCopy } from '../../contract/errors/error-base.ts'
import { describeValue, PipelineError } from '../../contract/errors/errors.ts'
import { HeldClaim } from '../claim/held-claim.ts'
import { DeliveryHandle } from './delivery.ts'

/**
 * Returns the deliveries in a value that a pipeline emits: the value itself if it is a delivery, or its elements if it
 * is a batch.
 */
export function deliveriesOf(value: unknown): readonly DeliveryHandle<unknown>[] {
  if (value instanceof DeliveryHandle) return listOf(value)
  if (!Array.isArray(value)) return []
  return value.filter((member) => member instanceof DeliveryHandle)
}

/** Throws unless a value of a stream is one delivery. `name` is the operator or the sink that needs one. */
export function assertDelivery<T = unknown>(value: unknown, name: string): asserts value is DeliveryHandle<T> {
  // Check the shape instead of `instanceof`, so that `{ ...delivery, payload }` passes too.
  if (typeof value === 'object' && value !== null && 'forward' in value) return
  const found =
    deliveriesOf(value).length > 0
      ? `a batch. To transform a batch, use mapBatch(), which emits its messages one by one. Otherwise move ${name}() before batch()`
      : describeValue(value)
  throw new PipelineError(`${name}() expects single deliveries from a queue, but its source has emitted ${found}`)
}

/**
 * Detects deliveries that were copied with `{ ...delivery }`, or created by another copy of Millrace. Releases them,
 * and returns the error to report.
 */
export function refuseOtherCopy(value: unknown): PipelineError | undefined {
  const members: unknown[] = Array.isArray(value) ? value : [value]
  const [first] = members
  if (
    first instanceof DeliveryHandle ||
    typeof first !== 'object' ||
    !first ||
    !('held' in first && 'passage' in first)
  )
    return undefined
  for (const delivery of members as Delivery<unknown>[]) delivery.release().catch(() => {})
  if (!(first.held instanceof HeldClaim))
    return new PipelineError(fromOtherCopy('the delivery for this operator or sink'))
  return new PipelineError(
    '{ ...delivery } is not a delivery, so Millrace cannot ack it. To change a payload, use mapPayload',
  )
}

/** Replaces each delivery in a value of a stream. */
export function mapDeliveries<V>(value: V, change: (delivery: DeliveryHandle<unknown>) => DeliveryHandle<unknown>): V {
  if (value instanceof DeliveryHandle) return change(value) as V
  if (!Array.isArray(value)) return value
  return value.map((member) => (member instanceof DeliveryHandle ? change(member) : member)) as V
}

/**
 * Marks a delivery, or each delivery of a batch, as failed with `error`, unless it is already marked. A marked delivery
 * continues downstream, and fails when it reaches user code. See `Passage.failure`.
 */
export function withFailure<V>(value: V, error: unknown): V {
  return mapDeliveries(value, (each) => (each.passage.failure ? each : each.with(each.payload, { failure: { error } })))
}

/** Returns a batch that contains only the given deliveries. */
export function withOnly<V>(value: V, deliveries: readonly DeliveryHandle<unknown>[]): V {
  if (!Array.isArray(value)) return value
  const kept = new Set(deliveries)
  return value.filter((member) => !(member instanceof DeliveryHandle) || kept.has(member)) as V
}

/**
 * Creates an array without a literal. V8 may allocate literals directly in the old generation (pretenuring), which
 * slows garbage collection.
 */
function listOf<T>(...items: T[]): T[] {
  return items
}

/**
 * A value that a pipeline emits, and the deliveries in it. It is a class, because V8 may allocate object literals
 * directly in the old generation, which slows garbage collection.
 */
class Delivered<V> {
  readonly value: V
  readonly deliveries: readonly DeliveryHandle<unknown>[]

  constructor(value: V, deliveries: readonly DeliveryHandle<unknown>[]) {
    this.value = value
    this.deliveries = deliveries
  }
}

/**
 * Prepares a delivery or a batch for user code, by calling `tryDeliver` for each delivery. That call releases a message
 * that must not start, for example because it was cancelled meanwhile. Returns the value without such deliveries, or
 * `undefined` if none is left. User code must get the value in this tick.
 */
export function tryDeliverAll<V>(value: V): Delivered<V> | undefined {
  const deliveries = deliveriesOf(value)
  if (value instanceof DeliveryHandle) return value.tryDeliver() ? new Delivered(value, deliveries) : undefined
  const delivered = deliveries.filter((delivery) => delivery.tryDeliver())
  if (delivered.length === deliveries.length) return new Delivered(value, deliveries)
  return delivered.length === 0 ? undefined : new Delivered(withOnly(value, delivered), delivered)
}
