/**
 * Stops the sources of one flow together, when all their queues are empty.
 *
 * A handler may enqueue into a queue of the flow that was found empty before. So a finding counts only if no delivery has
 * ended since its claim went out.
 */
import type { Waiter } from './waiter.ts'

interface Member {
  readonly stop: () => void
  /** The number of endings when the claim went out that has found the queue empty. */
  foundEmptyAt: number | undefined
}

export class Drain {
  /** The open consumers, by the waiters of their claim loops. */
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

  /** A consumer claims again, so its queue may have messages. Returns the number to pass to `onEmpty`. */
  onClaim(waiter: Waiter): number {
    this.#note(waiter, undefined)
    return this.#endings
  }

  /** Stops all consumers, or wakes those whose findings are out of date. Returns true when this consumer is one of them. */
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
