/**
 * Computes a backoff for a service that keeps answering `Retry-After: 0`, for `rules.ts`. Without it, a worker would
 * call that service in a tight loop.
 */
import type { Claim } from '../../../contract/driver/driver.ts'

export const MIN_WAIT_MS = 10
const MAX_WAIT_MS = 1_000
/** A message is redelivered without a delay this many times, as the service has asked, before the backoff starts. */
const FREE_RETURNS = 10

/** Returns the delay to use instead of `Retry-After: 0`, after this many earlier `RetryAfter` errors. */
export function zeroWaitMs(refusals: number): number {
  return refusals < 0 ? 0 : Math.min(MAX_WAIT_MS, Math.ceil(MIN_WAIT_MS * 1.5 ** refusals))
}

/**
 * Estimates how many `RetryAfter` errors a message has had, from its deliveries that counted no attempt. `FREE_RETURNS`
 * is subtracted, so the result is negative until the backoff starts.
 */
export function refusalsOf({ deliveryCount, attempt }: Claim): number {
  return deliveryCount - attempt - FREE_RETURNS
}
