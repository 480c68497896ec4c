/**
 * Remembers how far `retryInPlace` had come in one step when a `RetryAfter` released a message.
 *
 * A message that keeps coming back continues that count. Otherwise its retries would start over each time, and it would never use up an
 * attempt. A batch needs no count, because `failed-batches.ts` narrows it down.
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

  /** The number of the first call of a delivery. */
  firstCallOf(members: Deliveries): number {
    const name = this.#nextCalls.size > 0 && nameOf(members)
    return (name && this.#nextCalls.get(name)) || 1
  }

  onRefused(members: Deliveries, callNumber: number, waitMs: number): void {
    this.#waitMs = waitMs
    this.keep(members, callNumber)
  }

  /**
   * Also call it when the cooldown of a neighbour releases a message before its next retry. The step keeps one count during each wait, as
   * one lane would. So a poison message dies, but the outage of a service does not make dead letters of all its messages at once.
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

/** `undefined` unless the call is for one message or one part, and that message keeps coming back. */
function nameOf([only, second]: Deliveries): string | undefined {
  if (!only || second || !hasReturnedOften(only.held)) return undefined
  return JSON.stringify([only.queue, only.id, only.attempt, indexesOf(only.held)])
}
