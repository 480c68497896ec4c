/**
 * Aborts the handler of a request (a message whose sender awaits a reply) when the request times out. `StoreClaim` sets
 * this timer in the worker, because a requester that was killed cannot cancel its request.
 */

import type { Claim } from '../../contract/driver/driver.ts'
import { MessageCancelledError } from '../../contract/errors/errors.ts'
import { isRequest, timeoutOf } from '../../contract/reserved/names.ts'
import { type Clock, claimedAtOf, type Timer } from '../../contract/runtime/clock.ts'

/**
 * A margin for rounding in stores and timers, which makes the worker abort a timed-out `queue.request()` slightly late.
 * If the worker released the message before the store considers it timed out, the store would deliver it again.
 */
const ROUNDING_MS = 3

/**
 * Calls `abort` when the request times out. Returns `undefined` if the message is not a request. The remaining time is
 * computed by the store's clock.
 */
export function atRequestTimeout(
  claim: Claim,
  clock: Clock,
  abort: (reason: MessageCancelledError) => void,
): Timer | undefined {
  const { id, enqueuedAt } = claim
  if (!isRequest(id)) return undefined
  const leftMs = enqueuedAt + timeoutOf(id) - claimedAtOf(claim) + ROUNDING_MS
  return clock.after(leftMs, () => abort(new MessageCancelledError(id)))
}
