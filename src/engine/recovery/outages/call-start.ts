/** Notes when each call begins. A success is evidence only against a failure that came before its start. */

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

/** A `for await` loop has no step that notes its calls, so there the claim stands in. */
export function callStartOf({ held, root }: AnyDelivery): CallStart {
  return held.callStart ?? { at: root.sentAt, order: root.claim.fence }
}
