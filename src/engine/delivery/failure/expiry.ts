/**
 * Ends a message whose `ttlMs` or `forMs` runs out in an outage. Its worker makes the dead letter, so that `onFailure` and `deadLetter({ to })`
 * hear of it. Only a message that is due in time, and then finds no worker, expires in its store.
 */

import type { NewOutage } from '../../../contract/driver/stored-outages.ts'
import { reasonOfExpiry, type WhenExpired } from '../../../contract/settings/expiry.ts'
import { retryMsLeft } from '../../claim/attempts.ts'
import { withPlace } from '../../claim/place.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'
import { describeReason } from '../../observe/causes/describe.ts'
import type { AnyDelivery } from '../delivery.ts'
import { queueForAll, queueForExhausted } from './decide.ts'
import { type Decision, isOutage } from './policies.ts'

/** The fields of a mark that its store needs to expire the message. `error` is absent if the message has had no call. */
export function notesForExpiry(delivery: AnyDelivery, error?: string): Pick<NewOutage, 'error' | 'awaitsWorker'> {
  const expires = keptExpiryOf(delivery.root) !== undefined
  if (!expires && !Number.isFinite(retryMsLeft(delivery.root))) return {}
  return {
    ...(error && { error: withPlace(delivery.held, error) }),
    ...(expires && queueForAll(delivery) && { awaitsWorker: true }),
  }
}

/** Makes a dead letter of a wait that would outlast the `ttlMs` or the `forMs`. Returns any other decision unchanged. */
export function endIfExpiring(delivery: AnyDelivery, error: unknown, decision: Decision): Decision {
  const { root } = delivery
  const delayMs = outageWaitMs(decision)
  if (delayMs === undefined) return decision
  const lastError = () => (isOutage(decision) ? withPlace(root, describeReason(error)) : root.claim.outage?.error)
  const end = (expiry: string): Decision => ({ kind: 'dead-letter', to: queueForExhausted(delivery), expiry })
  if (delayMs >= retryMsLeft(root)) return end(lastError() ?? 'its forMs ran out in an outage')
  const whenExpired = keptExpiryOf(root)
  return whenExpired && delayMs >= ttlMsLeft(root) ? end(reasonOfExpiry(whenExpired, lastError())) : decision
}

/** `Infinity` unless an expiry leaves a dead letter. */
export function ttlMsLeft(root: StoreClaim): number {
  const endsAt = keptExpiryOf(root) && root.watchTimeToLive()?.endsAt
  return (endsAt ?? Number.POSITIVE_INFINITY) - root.queue.clock.now()
}

/** A message that waits for a probe is sent back by a release with a command. */
function outageWaitMs(decision: Decision): number | undefined {
  if (isOutage(decision)) return decision.delayMs
  const command = decision.kind === 'release' ? decision.command : undefined
  return command?.kind === 'requeue' && command.isOutage ? command.delayMs : undefined
}

/** `undefined` unless an expiry leaves a dead letter. A job with a cursor does not expire. */
function keptExpiryOf({ claim: { whenExpired }, lease, queue }: StoreClaim): WhenExpired | undefined {
  return whenExpired === 'always-drop' || lease.newCursor || queue.settings?.ephemeral ? undefined : whenExpired
}
