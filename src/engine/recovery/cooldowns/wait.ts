/**
 * The one kind of wait for a service. Whatever a call waits for, its lane parks the deliveries, and tells a stop and other processes.
 */

import { PartClaim } from '../../claim/part-claim.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'

/** Says when the wait ends, at the earliest. Call it again if that instant moves. */
export type Announce = (until: () => number) => void

/**
 * Fulfils when `wait` does. The deliveries are parked meanwhile, so a stop, a cancel or the failure of another part releases them.
 * `wait` must end then. With `keepsOrder`, no later part overtakes one that a stop gives up. Without `isLogged`, the
 * caller tells other processes itself.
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
    tellStop(waiting, until, keepsOrder)
  })
  forgetWait(waiting)
  for (const { held } of unseen) held.endWait()
}

/** Also for deliveries that wait in an operator. Call `forgetWait` when they go on, or have ended. */
export function tellStop(deliveries: Deliveries, until: () => number, keepsOrder = false): void {
  for (const delivery of deliveries) {
    const { held, root } = delivery
    const giveUp = (): unknown => tryCut(delivery, undefined, keepsOrder) || held.release()
    if (held.isHeld) root.workload.cooldowns.laneWaits.set(held, { until, giveUp })
  }
}

export function forgetWait(deliveries: Deliveries): void {
  for (const { held, root } of deliveries) root.workload.cooldowns.laneWaits.delete(held)
}

/** Leaves a part of a resumable split to the next delivery, whose queue cools down `until` then. Returns false for other deliveries. */
export function tryCut({ held, root }: AnyDelivery, until: number | undefined, keepsOrder: boolean): boolean {
  if (!(held instanceof PartClaim) || held.parent !== root || !root.isResumable) return false
  if (held.isHeld) held.cut({ until, keepsOrder })
  return true
}
