/**
 * Records when, and in which order, calls begin. `outlastOutages` needs that because a successful call proves that a
 * service is up only if it began after the failure.
 */

import type { CallStart } from '../../claim/held-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'

let lastOrder = 0

export function noteCallStart(members: Deliveries): void {
  const at = members[0]?.held.queue.clock.now() ?? 0
  for (const { held, root } of members) {
    held.callStart = { at, order: ++lastOrder }
    if (root.claim.ttlLeftMs !== undefined) root.watchTimeToLive()?.beginWork(held)
  }
}

/**
 * Returns when the delivery's latest call began. The body of a `for await` loop is not recorded, so the time of the
 * claim is used there.
 */
export function callStartOf({ held, root }: AnyDelivery): CallStart {
  return held.callStart ?? { at: root.sentAt, order: root.claim.fence }
}
