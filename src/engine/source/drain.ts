/**
 * Implements the end of the sink `drain`: stops all sources of a flow together, once all their queues are empty. Each
 * consumer reports here when it finds its queue empty (see `until.ts`).
 *
 * A handler may enqueue into a queue that was already found empty. So an "empty" reply counts only if no message of the
 * flow has finished since that claim request was sent. Otherwise the consumer must check its queue again.
 */
import type { Waiter } from './waiter.ts'

interface Member {
  readonly stop: () => void
  /**
   * How many deliveries of the flow had ended when this consumer sent the claim request that found its queue empty.
   * `undefined` if the queue is not known to be empty.
   */
  foundEmptyAt: number | undefined
}

export class Drain {
  /** The open consumers, keyed by the `Waiter` of their claim loop. */
  readonly #members = new Map<Waiter, Member>()
  #endings = 0

  join(waiter: Waiter, stop: () => void): void {
    this.#members.set(waiter, { stop, foundEmptyAt: undefined })
  }

  leave(waiter: Waiter): void {
    this.#members.delete(waiter)
  }

  onDeliveryEnded(): void {
    this.#endings += 1
  }

  /**
   * Call it before each claim request. Forgets that the queue was empty, and returns the number to pass to `onEmpty`.
   */
  onClaim(waiter: Waiter): number {
    this.#note(waiter, undefined)
    return this.#endings
  }

  /**
   * Records that a consumer has found its queue empty. Once all consumers have, it stops them all. If a delivery has
   * ended since some consumer looked, its handler may have enqueued a message, so that consumer is woken to look again
   * instead. Returns `true` if the calling consumer must look again.
   */
  onEmpty(waiter: Waiter, endingsBefore: number): boolean {
    this.#note(waiter, endingsBefore)
    const members = [...this.#members]
    if (members.some(([, { foundEmptyAt }]) => foundEmptyAt === undefined)) return false
    const early = members.filter(([, { foundEmptyAt }]) => foundEmptyAt !== this.#endings).map(([each]) => each)
    if (early.length === 0) for (const [, { stop }] of members) stop()
    for (const each of early) if (each !== waiter) each.wake()
    return early.includes(waiter)
  }

  #note(waiter: Waiter, foundEmptyAt: number | undefined): void {
    const member = this.#members.get(waiter)
    if (member) member.foundEmptyAt = foundEmptyAt
  }
}
