import type { QueueStats } from '../contract/driver/driver.ts'

/** Returns whether no message is lost: those in the queue and those that have ended add up to all. */
export function conserved(stats: QueueStats): boolean {
  const held = stats.ready + stats.delayed + stats.claimed + stats.dead
  const ended = stats.ackedTotal + stats.forwardedTotal + stats.purgedTotal
  const gone = stats.expiredTotal + stats.cancelledTotal + stats.droppedTotal
  return stats.enqueuedTotal === held + ended + gone
}
