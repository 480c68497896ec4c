/**
 * Staggers the waiting processes when a message becomes ready, so that they do not all race to claim it. `EtcdHints`
 * uses the result to delay waking this process's consumers.
 *
 * Every waiting process has an etcd watch on the queue, which shows it the claims of all processes. The process whose
 * last claim is the oldest goes first, because it is the most likely to be free. If that process does not take the
 * message, the next process follows a moment later. The order is only an optimisation: a claim out of order is still
 * valid.
 */
import type { Clock } from '../../contract/runtime/clock.ts'

export class ClaimOrder {
  readonly own: string
  readonly clock: Clock
  /** The processes that have claimed a message, least recent first. */
  #holders: readonly string[] = []
  #fence = 0

  constructor(own: string, clock: Clock) {
    this.own = own
    this.clock = clock
  }

  /**
   * Records that the process `holder` has changed the queue. The queue's `fence` increases with each claim, so a new
   * value means that the process has claimed a message.
   */
  update(holder: string, fence: number): void {
    if (fence === this.#fence) return
    this.#fence = fence
    // Drop the processes that were ahead of `holder`. They did not take the message, so they are busy or gone.
    this.#holders = [...this.#holders.slice(this.#holders.indexOf(holder) + 1), holder]
  }

  /**
   * Returns how many time steps this process should wait before it tries to claim. In each step, as many processes try
   * as there are `ready` messages.
   */
  turnsToWait(ready: number): number {
    const index = this.#holders.indexOf(this.own)
    // Processes that have never claimed come last, in random order because there may be many of them.
    const before = index < 0 ? this.#holders.length * (1 + this.clock.random()) + this.clock.random() * 4 : index
    return Math.floor(before / ready)
  }
}
