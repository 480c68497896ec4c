/**
 * Provides an `AbortSignal` that aborts when this worker's claim on a message is over, because the message was settled
 * or its lease was lost.
 *
 * Some acks must first read from the store. For example, `delivery.forward()` loads the settings of the target queue.
 * This signal cancels such reads once they are pointless.
 *
 * `delivery.signal` is not suitable. It aborts when the handler's grace period (`graceMs`) starts, and the handler may
 * still ack during that period.
 */

import { CancelledError } from '../../contract/errors/errors.ts'
import type { HeldClaim } from './held-claim.ts'

const CLAIM_IS_OVER = Symbol('the claim is over')

export function endSignalOf(claim: HeldClaim): AbortSignal {
  const controller = new AbortController()
  void claim.whenOver().then(() => controller.abort(CLAIM_IS_OVER))
  return controller.signal
}

/**
 * Creates the error for an ack or a forward that was abandoned while it was being prepared, because the message is no
 * longer claimed.
 */
export function endedWithClaim(): CancelledError {
  return new CancelledError('idle', { cause: CLAIM_IS_OVER })
}

/**
 * Whether an error only means that the message is no longer claimed. That is not a failure, because the store would
 * have rejected the abandoned ack or forward anyway.
 */
export function isEndedWithClaim(error: unknown): boolean {
  return error instanceof CancelledError && error.cause === CLAIM_IS_OVER
}
