/**
 * Computes a backoff for a service that keeps answering `Retry-After: 0`, for `rules.ts`. Without it, a worker would
 * call that service in a tight loop.
 */
import type { Claim } from '../../../contract/driver/driver.ts'

export const MIN_WAIT_MS = 10
const MAX_WAIT_MS = 1_000
/** A message is redelivered without a delay this many times, as the service has asked, before the backoff starts. */
const FREE_RETURNS = 10

/** Returns the wait to use instead of 0, after this many earlier refusals. */
export function zeroWaitMs(refusals: number): number {
  return refusals < 0 ? 0 : Math.min(MAX_WAIT_MS, Math.ceil(MIN_WAIT_MS * 1.5 ** refusals))
}

/**
 * Estimates a message's earlier refusals from its deliveries that counted no attempt, minus `FREE_RETURNS`. It is
 * negative while the backoff has not started.
 */
export function refusalsOf({ deliveryCount, attempt }: Claim): number {
  return deliveryCount - attempt - FREE_RETURNS
}
