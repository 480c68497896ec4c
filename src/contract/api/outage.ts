/**
 * The public options of `outlastOutages`, which lets messages wait while a service is down, and the `Outage` error,
 * which a handler throws to report that.
 */

import { keepNames, MillraceError, matchByCode } from '../errors/error-base.ts'
import type { Delivery } from './delivery.ts'

export const DEFAULT_MAX_OUTAGE_MS = 86_400_000

export interface OutlastOutagesOptions {
  /**
   * Returns `true` for additional errors that may indicate an outage, such as a full disk. Must be synchronous. If you
   * are sure that the service is down, throw an `Outage` instead.
   *
   * While other messages fail too, a message with a matching error waits for the service without using an attempt. That
   * holds even if `retry.attempts` is set, under which an ordinary timeout uses an attempt. If a message keeps failing
   * while other messages succeed, its failures count as attempts.
   */
  readonly when?: (error: unknown) => boolean
  /**
   * Returns the name of the service that a message depends on, such as a host name, so that outages are tracked for
   * each service. If all messages use one database, return a constant. Must be synchronous. Default: the message's key.
   *
   * The function receives the payload as it was stored, even if an operator such as `flatMapPayload` has split the
   * message. Declare its type: `({ payload }: Delivery<Job>) => payload.kind`.
   *
   * With `by`, an outage never pauses the whole queue, because the next message may need another service. Each message
   * is delayed individually.
   */
  by?(message: Pick<Delivery<unknown>, 'key' | 'headers' | 'payload'>): string | undefined
  /**
   * How many milliseconds a message may wait for a service. After that, its failures count as attempts again. Default:
   * a day.
   *
   * A handler may poll a long job by throwing `RetryAfter` again and again. The time then counts from the message's
   * first outage, and does not restart at each poll. So choose a limit that covers the whole job.
   */
  readonly maxMs?: number
}

/**
 * Throw this when you know that a service is down, and that the payload is not at fault. Under `runWorker` or
 * `outlastOutages`, the message then waits without using an attempt. Elsewhere it is an ordinary error. Millrace also
 * recognises it as the `cause` of another error.
 *
 * You do not need an `Outage` for a `fetch` response: pass the response as the `cause` of any error, and Millrace reads
 * its status.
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
