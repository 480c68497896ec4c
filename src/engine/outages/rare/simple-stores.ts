/**
 * An outage on a store that cannot close a key: a broker, or a driver of the user. Skip this file for
 * other stores.
 */
import type { Command } from '../../claims/commands.js'
import type { StoreClaim } from '../../claims/store-claim.js'
import { cooldownKeyOf } from '../../cooldowns/claim-groups.js'
import { canCoolDown } from '../../cooldowns/rules.js'

export function canCloseKeys({ queue }: StoreClaim): boolean {
  return queue.backend.features.keyOutages === true
}

/**
 * A broker marks no message with its outage, and its delayed messages may wait in the worker. So on a broker, only this worker knows
 * since when a message fails, no operator can end a delay, and the backlog of a refused key gets no first calls.
 */
export function canMarkMessages({ queue }: StoreClaim): boolean {
  return queue.backend.features.outageMarks === true
}

/**
 * Under `perKey: { concurrency: 3 }`, such a store counts a delayed message as one of the three. Three delays of an hour would block
 * their key, so these messages wait for 30 s at most.
 */
export function keepsPlace(root: StoreClaim): boolean {
  return !canCloseKeys(root) && Number(root.queue.settings?.perKey?.concurrency) > 1
}

/** The worker would claim the whole backlog of a key that is down. A cooldown of the key, as after a `RetryAfter`, prevents that. */
export function cooldownInsteadOfDelay(root: StoreClaim, restMs: number): Command | undefined {
  if (canCloseKeys(root) || cooldownKeyOf(root) === undefined || !canCoolDown(root)) return undefined
  return { kind: 'release', delivered: true, restMs, isOutage: true }
}
