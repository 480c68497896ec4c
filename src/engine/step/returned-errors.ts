/**
 * An error that a handler or `mapBatch` returns fails its message, as a thrown one does. That of `mapPayload` is a payload, because programs
 * pass a caught error on to a fallback.
 */
import { isProxy } from 'node:util/types'
import type { Deliveries } from '../delivery/delivery.ts'

/** A `DOMException` is not a native error, and a proxy may throw at `instanceof`. */
export function isError(value: unknown): value is Error {
  if (typeof value !== 'object' || value === null) return false
  return Error.isError(value) || (!isProxy(value) && value instanceof Error)
}

/** Whether a handler's result fails one of these deliveries. A fallback may return the error that it has got as its payload. */
export function isFailure(result: unknown, deliveries: Deliveries): result is Error {
  return isError(result) && deliveries.some(({ settled, payload }) => !settled && result !== payload)
}

/** If the handler of a batch has returned one result for each member, fails the members whose result is an error. */
export async function failMembers(results: unknown, members: Deliveries): Promise<void> {
  if (!Array.isArray(results) || results.length !== members.length) return
  await Promise.all(members.map((member, index) => isFailure(results[index], [member]) && member.fail(results[index])))
}
