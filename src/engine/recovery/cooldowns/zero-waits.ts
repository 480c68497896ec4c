/**
 * Backs off from a service that keeps answering `Retry-After: 0`. Otherwise a worker would call it as fast as it can refuse.
 */
import type { Claim } from '../../../contract/driver/driver.ts'

export const MIN_WAIT_MS = 10
const MAX_WAIT_MS = 1_000
/** So often a message comes again at once, as the service has asked. */
const FREE_RETURNS = 10

/** The wait that takes the place of 0, after so many earlier refusals. */
export function zeroWaitMs(refusals: number): number {
  return refusals < 0 ? 0 : Math.min(MAX_WAIT_MS, Math.ceil(MIN_WAIT_MS * 1.5 ** refusals))
}

/** How many of the earlier deliveries of a message count as refusals. Negative during its free returns. */
export function refusalsOf({ deliveryCount, attempt }: Claim): number {
  return deliveryCount - attempt - FREE_RETURNS
}
