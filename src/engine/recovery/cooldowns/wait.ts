/**
 * Lets a call wait in its lane (concurrency slot) for a cooldown, a rate limit or an outage. All these waits go through
 * `waitInLane`, so that a shutdown can end them, and other processes can see them.
 */

import { PartClaim } from '../../claim/part-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'

/** Reports the earliest time at which the wait can end. Call it again if that time changes. */
export type Announce = (until: () => number) => void

/**
 * Runs `wait`, and marks the deliveries as waiting meanwhile. During that time they may be released by a shutdown, a
 * cancel, or the failure of another row of the same message. `wait` must then end.
 *
 * `keepsOrder` concerns the rows of a split message: if a shutdown drops one row, no later row may run either. With
 * `isLogged: false`, the caller itself reports the wait to other processes.
 */
export async function waitInLane(
  deliveries: Deliveries,
  wait: (announce: Announce) => Promise<unknown>,
  { keepsOrder = false, isLogged = true } = {},
): Promise<void> {
  const waiting = deliveries.filter(({ held }) => held.isHeld)
  const unseen = waiting.filter(({ held }) => !held.isSeen)
  for (const { held } of waiting) if (held.isSeen) held.park()
  for (const { held } of unseen) held.beginWait(() => true)
  await wait((until) => {
    for (const { held, root, renewals } of waiting) if (held.isHeld && isLogged) renewals.onLaneWait(root, until())
    registerWait(waiting, until, keepsOrder)
  })
  forgetWait(waiting)
  for (const { held } of unseen) held.endWait()
}

/**
 * Registers a wait, so that a shutdown can release the deliveries if the wait would outlast `drainMs`. Operators use it
 * for their buffers too. Call `forgetWait` when the deliveries continue or end.
 */
export function registerWait(deliveries: Deliveries, until: () => number, keepsOrder = false): void {
  for (const delivery of deliveries) {
    const { held, root } = delivery
    const giveUp = (): unknown => tryCut(delivery, undefined, keepsOrder) || held.release()
    if (held.isHeld) root.workload.cooldowns.laneWaits.set(held, { until, giveUp })
  }
}

export function forgetWait(deliveries: Deliveries): void {
  for (const { held, root } of deliveries) root.workload.cooldowns.laneWaits.delete(held)
}

/**
 * If the delivery is a row of a `resumable` message, leaves it for the message's next delivery, and returns `true`. The
 * message is then released, and its key or queue pauses until `until`. Returns `false` for any other delivery.
 */
export function tryCut({ held, root }: AnyDelivery, until: number | undefined, keepsOrder: boolean): boolean {
  if (!(held instanceof PartClaim) || held.parent !== root || !root.isResumable) return false
  if (held.isHeld) held.cut({ until, keepsOrder })
  return true
}
