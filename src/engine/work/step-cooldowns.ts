/**
 * The cooldowns of one stage, handler or filter, after a `RetryAfter` of a part, or one with `inPlace`.
 *
 * A whole message goes back to its queue, which then cools down. A part cannot: the finished parts of its message would be repeated, and
 * could use up the limit each time. So the part waits in its lane, and the other lanes of this step wait too. Other steps go on.
 */
import { cooldownMsOf } from '../../contract/checks.js'
import { type Clock, waitAtMost } from '../../contract/clock.js'
import type { RetryAfter } from '../../contract/errors.js'
import { cooldownKeyOf } from '../claims/cooldowns.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import type { HeldClaim } from '../claims/held-claim.js'

type Deliveries = readonly DeliveryHandle<unknown>[]

/** Otherwise a `RetryAfter` of 0 ms would keep the process busy. */
const MIN_COOLDOWN_MS = 10

export class StepCooldowns {
  /** When each cooldown ends, by queue and key. */
  readonly #ends = new Map<string, number>()
  readonly #waitedMs = new WeakMap<HeldClaim, number>()

  /** Returns whether the deliveries wait out the error here. After `maxLeaseMs` of such waits, they go back. */
  tryBegin(deliveries: Deliveries, error: unknown): boolean {
    const cooldownMs = cooldownMsOf(error)
    if (cooldownMs === undefined) return false
    const { inPlace = false } = error as RetryAfter
    const waiter = deliveries.find(({ held }) => inPlace || held.wouldRepeatParts)?.held
    if (!waiter) return false
    const ms = Math.max(MIN_COOLDOWN_MS, cooldownMs)
    const waitedMs = (this.#waitedMs.get(waiter) ?? 0) + ms
    if (waitedMs >= waiter.options.maxLeaseMs) return false
    this.#waitedMs.set(waiter, waitedMs)
    for (const { held } of deliveries) {
      const name = nameOf(held.queue.name, cooldownKeyOf(held))
      this.#ends.set(name, Math.max(this.#ends.get(name) ?? 0, held.queue.clock.now() + ms))
    }
    return true
  }

  /**
   * Returns a promise if a cooldown holds the deliveries back. They are parked meanwhile, so a stop or the failure of another part
   * releases them, and ends the wait.
   */
  waitFor(deliveries: Deliveries): Promise<void> | undefined {
    const clock = this.#ends.size > 0 ? deliveries[0]?.held.queue.clock : undefined
    return clock && this.#leftMs(deliveries, clock.now()) > 0 ? this.#wait(deliveries, clock) : undefined
  }

  async #wait(deliveries: Deliveries, clock: Clock): Promise<void> {
    for (const { held } of deliveries) held.park()
    const allOver = Promise.all(deliveries.map(({ held }) => held.whenOver()))
    for (let ms = this.#leftMs(deliveries, clock.now()); ms > 0; ms = this.#leftMs(deliveries, clock.now()))
      await waitAtMost(clock, ms, allOver)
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
