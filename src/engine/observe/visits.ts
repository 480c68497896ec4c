/**
 * Detects when a handler or a stage is called again for a message, or for a row of a split message, that it has already
 * processed in an earlier delivery. `step/counted-call.ts` uses it, so that the performance report (`onReport`) can
 * show how much work is repeated.
 */
import type { Claim } from '../../contract/driver/driver.ts'

/** A handler or a stage remembers at least this many of the messages that it has most recently processed. */
const REMEMBERED = 10_000

/**
 * Records how far one message has got in a handler or a stage. For a message that was split into parts (such as rows),
 * `reached` is the highest part index so far. For a whole message it is 0.
 */
interface Visit {
  deliveryCount: number
  reached: number
  reachedBefore: number
}

/**
 * The messages that a step has recently processed. `deliveryCount` alone cannot show a repeat, because the earlier
 * delivery may have ended before it reached this step.
 */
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
    // A lower delivery count means that this is a new message with the same id.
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
