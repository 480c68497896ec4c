/**
 * Bounds the handlers that begin after their consumer has ended.
 *
 * Say a source has `autoAck` and `until`, and a `delay` of RxJS follows. The consumer has acked its last messages, and
 * ends before their handlers begin. No stop of that consumer can reach those handlers. So their lanes give them the
 * grace when the flow is cancelled, and then give them up.
 */
import { waitAtMost } from '../../contract/clock.js'
import type { Deliveries } from '../claims/delivery.js'

export class LateWork {
  readonly #running = new Map<Promise<unknown>, Deliveries>()

  /** Follows the work of a stopped consumer, if its grace is over. */
  onWork(deliveries: Deliveries, working: Promise<void>): void {
    if (!deliveries[0]?.root.workload.isReleasing) return
    const ending: Promise<unknown> = working.catch(() => {}).then(() => this.#running.delete(ending))
    this.#running.set(ending, deliveries)
  }

  /** Fulfils when the late handlers have ended, or were given up. */
  async stop(isKilled: boolean): Promise<void> {
    const claims = [...this.#running.values()].flat().map(({ held }) => held)
    if (!claims[0]) return
    const { queue, options } = claims[0]
    if (!isKilled) await waitAtMost(queue.clock, options.drainMs + options.graceMs, Promise.all(this.#running.keys()))
    for (const { handlers } of claims) handlers.giveUp('closed')
  }
}
