/**
 * Finds the claims that no handler may get, because their message is over. The worker makes their dead letters, and not the store, so that
 * `onFailure` and `deadLetter({ to, all: true })` hear of them.
 */

import type { ForwardTarget } from '../../contract/api/queue.ts'
import { reasonOfExpiry } from '../../contract/settings/expiry.ts'
import { hasCrashedLast } from '../../contract/settings/retries.ts'
import { hasMissedDeadline } from '../claim/attempts.ts'
import { keyOf } from '../claim/place.ts'
import type { StoreClaim } from '../claim/store-claim.ts'
import type { AnyDelivery } from '../delivery/delivery.ts'
import { moveOrKeep } from '../delivery/failure/settle.ts'
import type { Death } from '../letters/forward.ts'

const MISSED_DEADLINE = 'its deadline passed before a worker could retry it'

export interface FinalEnd {
  /** Has the last error, by which operators choose what to requeue. */
  readonly death: Death
  /** Tells `onFailure` why the message ends now. */
  readonly text: string
}

export function finalEndOf(held: StoreClaim): FinalEnd | undefined {
  const { claim } = held
  if (claim.hasExpired) {
    const reason = reasonOfExpiry(claim.whenExpired ?? 'drop', claim.outage?.error)
    return { death: { reason }, text: reason }
  }
  if (claim.attempt === 1) return undefined
  const text = hasCrashedLast(claim) ? claim.lastError : hasMissedDeadline(held) && MISSED_DEADLINE
  return text ? { death: { reason: claim.lastError ?? text, isUntried: true }, text } : undefined
}

/** Makes the dead letter, and tells `onFailure`. Resolves when the claim is over. */
export function endWithoutCall(
  delivery: AnyDelivery,
  to: ForwardTarget<never> | undefined,
  { death, text }: FinalEnd,
  payload = delivery.root.payload,
): Promise<unknown> {
  const { held, id } = delivery
  const attempt = held.claim.attempt - (death.isUntried ? 1 : 0)
  const ending = moveOrKeep(delivery, to, death).catch((error) => held.reporter.onError(error))
  held.reporter.onFailed(
    { ...keyOf(held), id, attempt, error: new Error(text), next: 'dead-letter', delayMs: 0 },
    payload,
  )
  return held.whileLive(ending)
}
