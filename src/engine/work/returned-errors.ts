/**
 * Warns of an error that user code has returned instead of thrown. Such an error counts as a result, so its message is acked.
 * `mapPayload` does not warn, because programs use it to pass a caught error on to a fallback.
 */
import { isNativeError, isProxy } from 'node:util/types'
import { isBatchError } from '../../contract/batch-error.js'
import { RetryAfter } from '../../contract/errors.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import type { ReturnedError } from '../events/causes/handlers.js'

/** A `DOMException` is not a native error, and a proxy may throw at `instanceof`. */
export function isError(value: unknown): value is Error {
  if (typeof value !== 'object' || value === null) return false
  return isNativeError(value) || (!isProxy(value) && value instanceof Error)
}

/** Whether it is an error whose only purpose is to be thrown. */
export function asksForRetry(value: unknown): boolean {
  return isNativeError(value) && (value instanceof RetryAfter || isBatchError(value))
}

export function warnIfError(step: ReturnedError['step'], result: unknown, delivery: DeliveryHandle<unknown>): void {
  if (!isError(result) || result === delivery.payload || delivery.settled) return
  delivery.held.reporter.warn('returned-error', { step, name: asksForRetry(result) ? result.name : undefined })
}
