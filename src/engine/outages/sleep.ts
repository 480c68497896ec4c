/**
 * The wait of a lane for its next probe, or for its turn.
 */
import type { Clock } from '../../contract/clock.js'
import { deferred } from '../async/deferred.js'
import type { Deliveries } from '../claims/delivery.js'
import { onceOver } from '../claims/listener.js'
import { type Announce, waitInLane } from '../cooldowns/wait.js'
import type { Service } from './service.js'

/** Fulfils at `until`, when one of the services wakes its sleepers, or when all members have ended. */
export function sleepInLane(
  members: Deliveries,
  clock: Clock,
  until: number,
  services: ReadonlySet<Service>,
): Promise<void> {
  const sleep = async (announce: Announce): Promise<void> => {
    const due = deferred()
    const wake = (): void => due.resolve()
    // A timer may fire a millisecond early.
    const timer = clock.after(Math.max(0, until - clock.now()) + 1, wake)
    const claims = members.map(({ held }) => held)
    const onOver = onceOver(claims, wake)
    for (const { sleepers } of services) sleepers.add(wake)
    announce(() => until)
    await due.promise
    onOver.remove()
    timer.stop()
    for (const { sleepers } of services) sleepers.delete(wake)
  }
  return waitInLane(members, sleep, { isLogged: false })
}
