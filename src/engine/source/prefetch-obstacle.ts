/**
 * Finds the setting, if any, that makes the option `prefetch` unsafe: `autoAck`, a `rate`, `maxClaimed`, or a very low
 * `maxDeliveries`. Under these settings, claimed messages must not wait in a buffer. `lanes/prefetch.ts` then turns the
 * prefetch off, and the pipeline's performance report names the setting.
 */
import type { PrefetchObstacle } from '../../contract/monitoring/events.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { LOST_LEASES } from './quarantine.ts'

/** The queue and the consumer's options. Both a claimed message and a consumer's context provide them. */
type Terms = Pick<HeldClaim, 'queue' | 'options'>

/**
 * `true` if `maxDeliveries` is so low that worker crashes caused by another message could use up all attempts of a good
 * message, before the crashing message is isolated (see `quarantine.ts`).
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
