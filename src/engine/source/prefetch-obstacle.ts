/**
 * Finds the setting, if any, that makes the option `prefetch` unsafe: `autoAck`, a `rate`, `maxClaimed`, or a very low
 * `maxDeliveries`. Under these settings, claimed messages must not wait in a buffer. `lanes/prefetch.ts` then turns the
 * prefetch off, and the pipeline's performance report names the setting.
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
