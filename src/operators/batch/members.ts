/**
 * Calls the user's `by` and `bytesOf` functions for the `batch` operator (`batches.ts`), to get the key and the size of
 * each delivery. If one of those functions throws, only that delivery fails.
 */

import type { Delivery } from '../../contract/api/delivery.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { isolate } from '../../contract/runtime/background.ts'
import { callSync } from '../../contract/validation/operator-arguments.ts'
import { isThenable } from '../../engine/async/thenable.ts'
import type { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import { weigh } from '../../engine/store/stored-result.ts'
import { comparable } from '../keys/key.ts'

export interface Measures<T> {
  readonly by: ((delivery: Delivery<T>) => unknown) | undefined
  /** Measures a delivery. `undefined` if the batch has no `bytes` limit. */
  readonly bytesOf: ((delivery: DeliveryHandle<T>) => number) | undefined
}

export interface Member<T> {
  readonly key: unknown
  readonly bytes: number
  readonly delivery: DeliveryHandle<T>
}

/**
 * Returns the key and the size of a delivery. A delivery that has failed upstream, or whose `by` or `bytesOf` throws,
 * gets a unique key. It then travels downstream in a batch of its own, where the failure policies handle it.
 */
export function describe<T>(delivery: DeliveryHandle<T>, { by, bytesOf }: Measures<T>): Member<T> | Promise<Member<T>> {
  if (delivery.passage.failure) return { key: delivery, bytes: 0, delivery }
  try {
    const bytes = bytesOf ? checkedBytes(callSync('batch.bytesOf', bytesOf, delivery)) : 0
    const key = by && isolate(() => by(delivery))
    if (!isThenable(key)) return { key: comparable(key), bytes, delivery }
    return Promise.resolve(key).then(
      (key) => ({ key: comparable(key), bytes, delivery }),
      (error) => failed(delivery, error),
    )
  } catch (error) {
    return failed(delivery, error)
  }
}

/**
 * The default of `bytesOf`: the stored size of the message. A part of a message, such as a row from `flatMapPayload`,
 * was never stored by itself, so its payload is measured here.
 */
export function usualBytesOf({ held, payload }: DeliveryHandle<unknown>): number {
  const isOwnPayload = held.parent !== undefined && payload !== held.payload
  return (isOwnPayload ? weigh(payload) : undefined) ?? held.claim.bytes.length
}

function checkedBytes(bytes: unknown): number {
  if (typeof bytes === 'number' && bytes >= 0) return bytes
  throw new InvalidOptionError('the result of batch.bytesOf', bytes, 'a number of 0 or more')
}

function failed<T>(delivery: DeliveryHandle<T>, error: unknown): Member<T> {
  return { key: delivery, bytes: 0, delivery: delivery.with(delivery.payload, { failure: { error } }) }
}
