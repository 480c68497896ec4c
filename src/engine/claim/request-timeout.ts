/**
 * The worker ends a request at its timeout, because a requester that was killed cannot cancel the request.
 */

import type { Claim } from '../../contract/driver/driver.ts'
import { MessageCancelledError } from '../../contract/errors/errors.ts'
import { isRequest, timeoutOf } from '../../contract/reserved/names.ts'
import { type Clock, claimedAtOf, type Timer } from '../../contract/runtime/clock.ts'

/** Stores and timers round. A request that is released before the store sees its timeout would start again. */
const ROUNDING_MS = 3

/** Calls `abort` at the timeout. Returns no timer if the message is no request. Both instants here are by the store's clock. */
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
