/**
 * Finds the claims that no handler may get, because their message is over. The worker makes their dead letters, and not the store, so that
 * `onFailure` and `deadLetter({ to, all: true })` hear of them.
 */

import { reasonOfExpiry } from '../../contract/expiry.js'
import { hasCrashedLast } from '../../contract/retries.js'
import { hasMissedDeadline } from '../claim/attempts.js'
import type { StoreClaim } from '../claim/store-claim.js'
import type { Death } from '../letters/forward.js'

const MISSED_DEADLINE = 'its deadline passed before a worker could retry it'

/** `text` tells `onFailure` why the message ends now. The dead letter has the last error, by which operators choose what to requeue. */
export function finalEndOf(held: StoreClaim): { readonly death: Death; readonly text: string } | undefined {
  const { claim } = held
  if (claim.hasExpired) {
    const reason = reasonOfExpiry(claim.whenExpired ?? 'drop', claim.outage?.error)
    return { death: { reason }, text: reason }
  }
  if (claim.attempt === 1) return undefined
  const text = hasCrashedLast(claim) ? claim.lastError : hasMissedDeadline(held) && MISSED_DEADLINE
  return text ? { death: { reason: claim.lastError ?? text, isUntried: true }, text } : undefined
}
