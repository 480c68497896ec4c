import type { Limit } from '../../contract/api/handler.js'
import type { Rule } from '../../contract/validation/check-options.js'
import { callSync } from '../../contract/validation/operator-arguments.js'
import type { AnyDelivery } from './delivery.js'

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
