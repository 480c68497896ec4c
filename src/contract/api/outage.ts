/**
 * The options of `outlastOutages`, and the error with which user code says that a service is down.
 */

import { keepNames, MillraceError, matchByCode } from '../errors/error-base.ts'
import type { Delivery } from './delivery.ts'

export const DEFAULT_MAX_OUTAGE_MS = 86_400_000

export interface OutlastOutagesOptions {
  /**
   * Returns true for further errors that may mean an outage, such as a full disk. Millrace treats them like a timeout, so a message that keeps failing
   * while others succeed still uses up its attempts. Unlike a timeout, a matching error can wait for free under `retry.attempts` too.
   * If you are sure that the service is down, throw an `Outage`. Must be synchronous.
   */
  readonly when?: (error: unknown) => boolean
  /**
   * Names the service that a message needs, such as its host. If all keys use one database, return a constant. The function gets the
   * payload as it was stored, also for a part. Must be synchronous. Default: the key of the message.
   *
   * Declare the type of the payload: `({ payload }: Delivery<Job>) => payload.kind`.
   *
   * With `by`, the queue never cools down, because its next message may need another service. Each message is delayed alone.
   */
  by?(message: Pick<Delivery<unknown>, 'key' | 'headers' | 'payload'>): string | undefined
  /**
   * After a message has waited this long for a service, its failures count as attempts again. A message that polls with `RetryAfter`
   * counts this time from its first outage, so allow for the whole job. Default: a day.
   */
  readonly maxMs?: number
}

/**
 * Throw this when you know that a service is down, and that no payload is at fault. Under `outlastOutages`, the message then waits and
 * loses no attempt. Without that policy, it is an ordinary error. It also counts as the `cause` of another error.
 *
 * You need no `Outage` for a `fetch` response: pass the response as the `cause` of any error, and Millrace reads its status.
 *
 * @example
 * ```ts
 * if (answer.state === 'maintenance') throw new Outage('the warehouse is closed for maintenance')
 * ```
 */
export class Outage extends MillraceError {
  readonly code = 'ERR_MILLRACE_OUTAGE'

  constructor(message = 'a service is down', options?: ErrorOptions) {
    super(message, options)
  }
}

keepNames({ Outage })
matchByCode({ Outage })
