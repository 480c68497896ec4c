import type { Delivery } from '../api/delivery.ts'
import { keepNames, MillraceError, matchByCode } from './error-base.ts'
import { InvalidOptionError } from './errors.ts'

const MISPLACED =
  'the list of failed deliveries is in the wrong position. The call is new BatchError(error, { failed })'

/**
 * Throw this in a batch handler to say which messages of the batch have failed. After any other error, Millrace has to
 * find the failed messages by calling the handler again with smaller batches.
 *
 * Each message in `failed` uses an attempt, with `cause` as its error for `onFailure` and for operators such as
 * `deadLetter`. A circuit breaker counts the whole batch as one failure.
 *
 * The handler then runs again with the remaining messages. If their work is already done, do not throw: call
 * `delivery.fail(error)` for each failed message, and return.
 *
 * @example
 * ```ts
 * throw new BatchError(error) // the database is down: all have failed
 * throw new BatchError(error, { failed: deliveries.filter(isRefused) }) // these rows have rolled the transaction back
 * ```
 */
export class BatchError extends MillraceError {
  readonly code = 'ERR_MILLRACE_BATCH'
  /**
   * The field is private, so that a logger that prints this error does not print the payloads of the failed deliveries.
   */
  readonly #failed: readonly Delivery<unknown>[] | undefined

  constructor(cause: unknown, options: { readonly failed?: readonly Delivery<unknown>[] } = {}) {
    const { failed } = options
    if (failed !== undefined && !areDeliveries(failed))
      throw new InvalidOptionError('BatchError.failed', failed, 'an array of deliveries')
    if (failed === undefined && hasMisplacedList(cause, options))
      throw new InvalidOptionError('BatchError.failed', undefined, '', MISPLACED)
    super(`${failed?.length ?? 'all'} of the messages of a batch have failed`, { cause })
    this.#failed = failed
  }

  /** The deliveries that have failed, or `undefined` if the whole batch has failed. */
  get failed(): readonly Delivery<unknown>[] | undefined {
    return this.#failed
  }
}

keepNames({ BatchError })
matchByCode({ BatchError })

export function isBatchError(error: unknown): error is BatchError {
  try {
    return error instanceof BatchError
  } catch {
    // A handler may throw anything, including a proxy for which `instanceof` throws.
    return false
  }
}

export function areDeliveries(list: unknown): list is readonly Delivery<unknown>[] {
  return Array.isArray(list) && list.every((each) => typeof each?.fail === 'function')
}

/**
 * Detects that the user has passed the list of failed deliveries in the wrong place, instead of in `options.failed`.
 * Without `options.failed`, the error means that the whole batch has failed. So ignoring the mistake would turn good
 * messages into dead letters.
 */
function hasMisplacedList(cause: unknown, options: object): boolean {
  const isList = (value: unknown): boolean => areDeliveries(value) && value.length > 0
  if (Array.isArray(options) || options instanceof Set || isList([options])) return true
  const failedOfCause = cause?.constructor === Object && (cause as { failed?: unknown }).failed
  return [cause, failedOfCause, ...Object.values(options)].some(isList)
}
