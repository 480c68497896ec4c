/**
 * Remembers how many `retryInPlace` calls a message had used when a `RetryAfter` returned it to its queue.
 *
 * Such a return costs no attempt. If the count restarted in each delivery, a bad message that keeps meeting a rate
 * limit would never run out of retries, and never become a dead letter. So a message that has come back often continues
 * its count. A batch needs no such count, because `batches/failed-batches.ts` makes it smaller each time instead.
 */
import { RecentMap } from '../async/recent-map.ts'
import { indexesOf } from '../claim/place.ts'
import { hasReturnedOften } from '../claim/repeats.ts'
import type { Deliveries } from '../delivery/delivery.ts'

export class InterruptedRetries {
  readonly #nextCalls = new RecentMap<string, number>()
  /** The wait of the last `RetryAfter`. */
  #waitMs: number | undefined
  #keepsAgainAt = Number.NEGATIVE_INFINITY

  /**
   * Returns the number of this delivery's first call, for counting towards the `retryInPlace` limit. It is 1, unless a
   * count was remembered from an earlier delivery.
   */
  firstCallOf(members: Deliveries): number {
    const name = this.#nextCalls.size > 0 && nameOf(members)
    return (name && this.#nextCalls.get(name)) || 1
  }

  onRefused(members: Deliveries, callNumber: number, waitMs: number): void {
    this.#waitMs = waitMs
    this.keep(members, callNumber)
  }

  /**
   * Remembers how many `retryInPlace` calls a message has used, when it is about to be released. Also call it if
   * another message's `RetryAfter` releases this one before its next retry.
   *
   * Only one message's count is saved during each `RetryAfter` delay, however high the concurrency is. So a poison
   * message eventually becomes a dead letter, but an outage does not dead-letter all messages at once.
   */
  keep(members: Deliveries, callNumber: number): void {
    const [first] = members
    if (!first || this.#waitMs === undefined || callNumber <= this.firstCallOf(members)) return
    const [name, now] = [nameOf(members), first.held.queue.clock.now()]
    if (!name || now < this.#keepsAgainAt) return
    this.#nextCalls.set(name, callNumber)
    this.#keepsAgainAt = now + this.#waitMs
  }
}

/**
 * Returns the map key under which a message's count of retries is kept. Returns `undefined` for a batch, and for a
 * message that has not yet come back often.
 */
function nameOf([only, second]: Deliveries): string | undefined {
  if (!only || second || !hasReturnedOften(only.held)) return undefined
  return JSON.stringify([only.queue, only.id, only.attempt, indexesOf(only.held)])
}
