/**
 * Ends the reads that prepare a settlement, such as those of a forward or of an activation of a run, when their claim is over.
 *
 * The signal of the delivery cannot serve: it aborts when the grace begins, and a handler may still settle then.
 */

import { CancelledError } from '../../contract/errors/errors.ts'
import type { HeldClaim } from './held-claim.ts'

const CLAIM_IS_OVER = Symbol('the claim is over')

export function endSignalOf(claim: HeldClaim): AbortSignal {
  const controller = new AbortController()
  void claim.whenOver().then(() => controller.abort(CLAIM_IS_OVER))
  return controller.signal
}

/** The error of a preparation that has ended with its claim. */
export function endedWithClaim(): CancelledError {
  return new CancelledError('idle', { cause: CLAIM_IS_OVER })
}

/** Whether such a signal has ended a read. That is no failure: the settlement would have been stale. */
export function isEndedWithClaim(error: unknown): boolean {
  return error instanceof CancelledError && error.cause === CLAIM_IS_OVER
}
