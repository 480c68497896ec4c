/**
 * Finds the queue setting or source option that rules out `prefetch`, because claimed messages must not wait in a
 * buffer under it. The prefetch of a step uses this to turn itself off, and reports name the setting.
 */
import type { PrefetchObstacle } from '../../contract/monitoring/events.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { LOST_LEASES } from './quarantine.ts'

/** A claim, or the context of its consumer. */
type Terms = Pick<HeldClaim, 'queue' | 'options'>

/**
 * `true` if `maxDeliveries` is so low that crashes could use up a message's attempts before the quarantine isolates the
 * cause.
 */
export function hasFewAttempts({ queue: { settings } }: Terms): boolean {
  return settings !== undefined && settings.maxDeliveries <= LOST_LEASES
}

export function obstacleOf(terms: Terms): PrefetchObstacle | undefined {
  const { settings } = terms.queue
  if (terms.options.autoAck) return 'autoAck'
  if (settings?.rate) return 'rate'
  if (settings?.limits.maxClaimed) return 'maxClaimed'
  return hasFewAttempts(terms) ? 'maxDeliveries' : undefined
}
