/** Recognises the calls of a step that repeat earlier ones, so that a report can count them. */
import type { Claim } from '../../contract/driver/driver.ts'

/** A step recognises the repeats of at least this many of the latest messages that it has left unacked. */
const REMEMBERED = 10_000

/** How far the deliveries of one message have come in a step: the index of the last part, or 0 for a whole message. */
interface Visit {
  deliveryCount: number
  reached: number
  reachedBefore: number
}

/** The latest messages of a step. A redelivery alone is no repeat: the earlier delivery may have ended upstream. */
export class Visits {
  #young = new Map<string, Visit>()
  #old = new Map<string, Visit>()

  isRepeat({ id, deliveryCount }: Claim, index: number): boolean {
    const visit = this.#find(id)
    if (!visit || deliveryCount < visit.deliveryCount) return false
    return index <= (deliveryCount === visit.deliveryCount ? visit.reachedBefore : visit.reached)
  }

  add({ id, deliveryCount }: Claim, index: number): void {
    const visit = this.#find(id) ?? { deliveryCount, reached: -1, reachedBefore: -1 }
    // With a lower count, a new message has taken the id.
    if (deliveryCount < visit.deliveryCount) visit.reached = -1
    if (deliveryCount !== visit.deliveryCount) visit.reachedBefore = visit.reached
    visit.deliveryCount = deliveryCount
    visit.reached = Math.max(visit.reached, index)
    if (this.#young.size >= REMEMBERED) [this.#old, this.#young] = [this.#young, new Map()]
    this.#young.set(id, visit)
  }

  #find(id: string): Visit | undefined {
    return this.#young.get(id) ?? this.#old.get(id)
  }
}
