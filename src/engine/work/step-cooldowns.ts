/**
 * The cooldowns of one stage or handler, after a part has thrown a `RetryAfter`.
 *
 * A whole message goes back to its queue, which then cools down. A part cannot: the finished parts of its message would be repeated, and
 * could use up the limit each time. So the part waits in its lane, and the other lanes of this step wait too. Other steps go on.
 */
import { waitAtMost } from '../../contract/clock.js'
import { cooldownKeyOf } from '../claims/cooldowns.js'
import type { DeliveryHandle } from '../claims/delivery.js'

type Deliveries = readonly DeliveryHandle<unknown>[]

export class StepCooldowns {
  /** When each cooldown ends, by queue and key. */
  readonly #ends = new Map<string, number>()

  get mayHoldBack(): boolean {
    return this.#ends.size > 0
  }

  begin(deliveries: Deliveries, ms: number): void {
    for (const { held } of deliveries) {
      const name = nameOf(held.queue.name, cooldownKeyOf(held))
      this.#ends.set(name, Math.max(this.#ends.get(name) ?? 0, held.queue.clock.now() + ms))
    }
  }

  /**
   * Fulfils when no cooldown holds the deliveries back, with those that may begin. Meanwhile they wait as between two stages, so a stop
   * or the failure of another part releases them.
   */
  async waitFor(deliveries: Deliveries): Promise<Deliveries> {
    const clock = deliveries[0]?.held.queue.clock
    if (!clock || this.#leftMs(deliveries, clock.now()) === 0) return deliveries
    for (const { held } of deliveries) held.park()
    const allOver = Promise.all(deliveries.map(({ held }) => held.whenOver()))
    for (let ms = this.#leftMs(deliveries, clock.now()); ms > 0; ms = this.#leftMs(deliveries, clock.now()))
      await waitAtMost(clock, ms, allOver)
    return deliveries.filter((delivery) => delivery.held.isHeld && delivery.tryDeliver())
  }

  #leftMs(deliveries: Deliveries, now: number): number {
    for (const [name, end] of this.#ends) if (end <= now) this.#ends.delete(name)
    let end = now
    for (const { held } of deliveries.filter(({ held }) => held.isHeld))
      for (const key of [undefined, held.claim.key])
        end = Math.max(end, this.#ends.get(nameOf(held.queue.name, key)) ?? now)
    return end - now
  }
}

function nameOf(queue: string, key: string | undefined): string {
  return JSON.stringify([queue, key])
}
