/**
 * Ends a message whose time to live runs out in an outage. Its worker makes the dead letter, so that `onFailure` and `deadLetter({ to })`
 * hear of it. Only a message that is due in time, and then finds no worker, expires in its store.
 */

import { reasonOfExpiry, type WhenExpired } from '../../../contract/expiry.js'
import type { NewOutage } from '../../../contract/stored-outages.js'
import type { AnyDelivery } from '../../claim/delivery.js'
import { withPlace } from '../../claim/place.js'
import type { StoreClaim } from '../../claim/store-claim.js'
import { describeReason } from '../../observe/causes/describe.js'
import { queueForAll, queueForExhausted } from '../decide.js'
import { type Decision, isOutage } from '../policies.js'

/** The fields of a mark that its store needs to expire the message. `error` is absent if the message has had no call. */
export function notesForExpiry(delivery: AnyDelivery, error?: string): Pick<NewOutage, 'error' | 'awaitsWorker'> {
  if (!keptExpiryOf(delivery.root)) return {}
  return {
    ...(error && { error: withPlace(delivery.held, error) }),
    ...(queueForAll(delivery) && { awaitsWorker: true }),
  }
}

/** Makes a dead letter of a wait that would outlast the time to live. Returns any other decision unchanged. */
export function endIfExpiring(delivery: AnyDelivery, error: unknown, decision: Decision): Decision {
  const { root } = delivery
  const whenExpired = keptExpiryOf(root)
  const delayMs = whenExpired && outageWaitMs(decision)
  if (!whenExpired || delayMs === undefined) return decision
  if (root.queue.clock.now() + delayMs < (root.watchTimeToLive()?.endsAt ?? Number.POSITIVE_INFINITY)) return decision
  const lastError = isOutage(decision) ? withPlace(root, describeReason(error)) : root.claim.outage?.error
  return { kind: 'dead-letter', to: queueForExhausted(delivery), expiry: reasonOfExpiry(whenExpired, lastError) }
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
