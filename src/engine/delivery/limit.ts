import type { Limit } from '../../contract/api/handler.ts'
import type { Rule } from '../../contract/validation/check-options.ts'
import { callSync } from '../../contract/validation/operator-arguments.ts'
import type { AnyDelivery } from './delivery.ts'

/** The value of a limit for one delivery. If its function fails, the worker warns, and the message has no limit. */
export function valueOfLimit(
  limit: Limit | undefined,
  delivery: AnyDelivery,
  field: string,
  rule: Rule,
): number | undefined {
  if (typeof limit !== 'function') return limit
  try {
    const value = callSync(field, limit, delivery) ?? undefined
    if (value !== undefined) rule(value, `the result of ${field}`)
    return value
  } catch (error) {
    return void delivery.held.reporter.onCallbackError(error)
  }
}
