/**
 * Warns of an error that user code has returned instead of thrown. Such an error counts as a result, so its message is acked.
 * `mapPayload` does not warn, because programs use it to pass a caught error on to a fallback.
 */
import { isNativeError, isProxy } from 'node:util/types'
import { isBatchError } from '../../contract/batch-error.js'
import { RetryAfter } from '../../contract/errors.js'
import type { DeliveryHandle } from '../claims/delivery.js'

const REMEDIES = {
  'a handler': 'To try again, throw that error.',
  'the handler of a batch': 'To fail one member, call fail(error) on its delivery.',
  'mapBatch()': 'To fail that member, set returnsErrors: true.',
}

/** A `DOMException` is not a native error, and a proxy may throw at `instanceof`. */
export function isError(value: unknown): value is Error {
  if (typeof value !== 'object' || value === null) return false
  return isNativeError(value) || (!isProxy(value) && value instanceof Error)
}

/** Whether it is an error whose only purpose is to be thrown. */
export function asksForRetry(value: unknown): boolean {
  return isNativeError(value) && (value instanceof RetryAfter || isBatchError(value))
}

export function warnIfError(step: keyof typeof REMEDIES, result: unknown, delivery: DeliveryHandle<unknown>): void {
  if (!isError(result) || result === delivery.payload || delivery.settled) return
  const [what, otherwise] = asksForRetry(result)
    ? [`a ${result.name}`, '']
    : ['an error', ' If the error is meant as a result, return { error }.']
  const message = `${step} has returned ${what}, which acks its message. ${REMEDIES[step]}${otherwise}`
  delivery.held.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_ACKS_EARLY', message })
}
