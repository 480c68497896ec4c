import type { QueueStats } from '../contract/driver/driver.ts'

/**
 * Returns whether a queue's counters show that no message was lost: every enqueued message is either still stored, or
 * counted in one of the totals of finished or removed messages. The cancel sweep and the driver conformance suite use
 * it.
 */
export function conserved(stats: QueueStats): boolean {
  const held = stats.ready + stats.delayed + stats.claimed + stats.dead
  const ended = stats.ackedTotal + stats.forwardedTotal + stats.purgedTotal
  const gone = stats.expiredTotal + stats.cancelledTotal + stats.droppedTotal
  return stats.enqueuedTotal === held + ended + gone
}
