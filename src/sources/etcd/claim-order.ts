/**
 * Decides which of the waiting processes claims the next message, so that they do not all race for it.
 *
 * The head of the queue shows each process who claimed last. The process whose last claim is the oldest goes first,
 * because it is most likely free. If it leaves the message, the next process follows a moment later. The order only
 * saves lost races: a claim out of turn is as good as any other.
 */
import type { Clock } from '../../contract/runtime/clock.ts'

export class ClaimOrder {
  readonly own: string
  readonly clock: Clock
  /** The processes that have claimed, the one with the oldest claim first. */
  #holders: readonly string[] = []
  #fence = 0

  constructor(own: string, clock: Clock) {
    this.own = own
    this.clock = clock
  }

  /** Records a change that `holder` has made. The change was a claim if the fence has risen. */
  update(holder: string, fence: number): void {
    if (fence === this.#fence) return
    this.#fence = fence
    // The processes before it left the message, so they are busy or gone.
    this.#holders = [...this.#holders.slice(this.#holders.indexOf(holder) + 1), holder]
  }

  /** How many turns this process waits. In each turn as many processes claim as there are ready messages. */
  turnsToWait(ready: number): number {
    const index = this.#holders.indexOf(this.own)
    // Processes that have never claimed come last, in random order because there may be many of them.
    const before = index < 0 ? this.#holders.length * (1 + this.clock.random()) + this.clock.random() * 4 : index
    return Math.floor(before / ready)
  }
}
