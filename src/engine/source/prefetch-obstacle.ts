/**
 * The settings under which no message may wait for a lane.
 */
import type { PrefetchObstacle } from '../../contract/monitoring/events.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { LOST_LEASES } from './quarantine.ts'

/** A claim, or the context of its consumer. */
type Terms = Pick<HeldClaim, 'queue' | 'options'>

/** Not even a new message of this queue can afford a crash. */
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
