/**
 * Provides a signal that aborts when a claim is over. It cancels the store reads that prepare a settlement, for example
 * for a forward or a workflow run.
 *
 * `delivery.signal` is not suitable, because it aborts at the start of the grace period, when a handler may still
 * settle.
 */

import { CancelledError } from '../../contract/errors/errors.ts'
import type { HeldClaim } from './held-claim.ts'

const CLAIM_IS_OVER = Symbol('the claim is over')

export function endSignalOf(claim: HeldClaim): AbortSignal {
  const controller = new AbortController()
  void claim.whenOver().then(() => controller.abort(CLAIM_IS_OVER))
  return controller.signal
}

/** Creates the error that says that a settlement could not be prepared, because its claim is already over. */
export function endedWithClaim(): CancelledError {
  return new CancelledError('idle', { cause: CLAIM_IS_OVER })
}

/**
 * Whether an error only means that the claim is over. That is not a failure, because the settlement would have been
 * stale anyway.
 */
export function isEndedWithClaim(error: unknown): boolean {
  return error instanceof CancelledError && error.cause === CLAIM_IS_OVER
}
