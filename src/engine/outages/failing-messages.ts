/**
 * The past of each message that fails in one step. This worker has seen some of it, and the store's mark on the message tells the rest.
 */
import type { MessageOutage } from '../../contract/stored-outages.js'
import { RecentMap } from '../async/recent-map.js'
import type { AnyDelivery } from '../claims/delivery.js'
import { PartClaim } from '../claims/part-claim.js'
import { indexesOf } from '../claims/place.js'
import type { StoreClaim } from '../claims/store-claim.js'
import { MAX_SHORT_WAIT_MS } from '../cooldowns/rules.js'
import type { FailureHistory } from './failure-history.js'
import { canMarkMessages } from './rare/simple-stores.js'
import type { Service } from './service.js'
import { MAX_WAIT_MS, messageWaitMs } from './waits.js'

export class FailingMessages {
  readonly #histories = new RecentMap<string, FailureHistory>()
  /** By id: when the delay of a message ends at the earliest. */
  readonly #dueAt = new RecentMap<string, number>()

  /** For a whole message, this also finds the latest failure of one of its parts. */
  historyOf(delivery: AnyDelivery): FailureHistory | undefined {
    return this.#histories.get(pathOf(delivery))
  }

  remember(delivery: AnyDelivery, history: FailureHistory): void {
    this.#histories.set(delivery.id, history).set(pathOf(delivery), history)
  }

  /** Returns whether the delivery had failed. */
  forget(delivery: AnyDelivery): boolean {
    return this.#histories.delete(pathOf(delivery))
  }

  /** Two rows of a file may ask for different delays, and either may reach the store. So the earlier end counts. */
  noteDelay({ id, root }: AnyDelivery, now: number, delayMs: number): void {
    if (!canMarkMessages(root)) return
    const earlier = this.#dueAt.get(id) ?? now
    this.#dueAt.set(id, earlier > now ? Math.min(earlier, now + delayMs) : now + delayMs)
  }

  /** Whether the message is back before the end of the delay that this worker gave it. */
  isEarly({ id }: AnyDelivery, now: number): boolean {
    return now < (this.#dueAt.get(id) ?? now)
  }

  /** When the delivery began to fail, or when its service did, whichever is earlier. */
  sinceOf(delivery: AnyDelivery, service?: Service): number {
    const { root } = delivery
    const now = root.queue.clock.now()
    const mark = markOf(root)
    const seenAt = this.historyOf(delivery)?.since ?? now
    // This worker saw the message fail an hour ago, but the store has no mark. So that outage has ended, and this one began after the claim.
    const unmarkedSince = canMarkMessages(root) ? Math.max(seenAt, root.sentAt) : seenAt
    return Math.min(mark ? root.sentAt - mark.ms : unmarkedSince, service?.failingSince ?? now)
  }

  /**
   * A file returns from an outage of an hour, and one of its rows meets a single 503. By the age of the file's outage, the file would go
   * back again, and would never pass a service that fails now and then. So the row has a *blip* of its own for a few seconds.
   * Returns when that blip began.
   */
  blipSinceOf(delivery: AnyDelivery, service: Service): number | undefined {
    const { held, root } = delivery
    const mark = markOf(root)
    if (held === root || !mark) return undefined
    // A worker that has just claimed this file takes an old outage for a new one, and would retry quickly. If the backoff is already
    // at its maximum, allow those retries only when a release would repeat finished rows.
    const hasDoneRows = held instanceof PartClaim && held.isItem && root.lease.partsDone > 0
    if (!hasDoneRows && messageWaitMs(0, mark.calls) === MAX_WAIT_MS) return undefined
    const now = root.queue.clock.now()
    const since = Math.min(this.historyOf(delivery)?.since ?? now, service.failingSince ?? now)
    return now - since < MAX_SHORT_WAIT_MS ? since : undefined
  }
}

/** The outage that the store has noted for a message. A job whose cursor has advanced since has left that outage behind. */
export function markOf({ claim: { outage }, lease }: StoreClaim): MessageOutage | undefined {
  return outage && !lease.cursor.hasAdvanced && !lease.cursor.hasSplitAdvanced ? outage : undefined
}

/** The id of a message, and for a part also its indexes. No id has a line feed. */
function pathOf({ id, held }: AnyDelivery): string {
  return [id, ...indexesOf(held)].join('\n')
}
