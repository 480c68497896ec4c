/**
 * The cooldowns of one stage, handler or filter, after a `RetryAfter` of a part, or one with `inPlace`.
 *
 * A whole message goes back to its queue, which then cools down. A part cannot: the finished parts of its message would be repeated, and
 * could use up the limit each time. So the part waits in its lane, and the other lanes of this step wait too. Other steps go on.
 *
 * A part waits only to protect finished work. If its message has done no work yet, the message goes back, and leaves the lanes to
 * other keys.
 */
import { cooldownMsOf } from '../../contract/checks.js'
import type { Clock, Timer } from '../../contract/clock.js'
import type { RetryAfter } from '../../contract/errors.js'
import { type Deferred, deferred } from '../async/deferred.js'
import { cooldownKeyOf } from '../claims/cooldowns.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { PartClaim } from '../claims/part-claim.js'

type Deliveries = readonly DeliveryHandle<unknown>[]

interface Cooldown {
  readonly end: number
  /** The user has asked that all messages stay. */
  readonly inPlace: boolean
}

/** Otherwise a `RetryAfter` of 0 ms would keep the process busy. */
const MIN_COOLDOWN_MS = 10
const NEVER = Number.POSITIVE_INFINITY

export class StepCooldowns {
  /** By queue and key. */
  readonly #cooldowns = new Map<string, Cooldown>()
  readonly #waitedMs = new WeakMap<HeldClaim, number>()
  /** In the order in which the waits began. One timer serves them all. */
  readonly #waiting = new Map<Deferred<void>, Deliveries>()
  #timer: Timer | undefined
  #wakesAt = NEVER

  /** Returns whether the deliveries wait out the error here. After `maxLeaseMs` of such waits, they go back. */
  tryBegin(deliveries: Deliveries, error: unknown): boolean {
    const cooldownMs = cooldownMsOf(error)
    if (cooldownMs === undefined) return false
    const { inPlace } = error as RetryAfter
    const waiter = deliveries.find(({ held }) => inPlace ?? held.wouldRepeatParts)?.held
    if (!waiter) return false
    const ms = Math.max(MIN_COOLDOWN_MS, cooldownMs)
    const waitedMs = (this.#waitedMs.get(waiter) ?? 0) + ms
    if (waitedMs >= waiter.options.maxLeaseMs) return false
    this.#waitedMs.set(waiter, waitedMs)
    for (const { held } of deliveries) {
      const name = nameOf(held.queue.name, cooldownKeyOf(held))
      const end = Math.max(this.#cooldowns.get(name)?.end ?? 0, held.queue.clock.now() + ms)
      this.#cooldowns.set(name, { end, inPlace: inPlace ?? false })
    }
    return true
  }

  /**
   * Returns a promise if a cooldown holds the deliveries back. They are parked meanwhile, so a stop or the failure of another part
   * releases them, and ends the wait. The waits end in the order in which they began.
   */
  waitFor(deliveries: Deliveries): Promise<void> | undefined {
    const clock = this.#cooldowns.size > 0 ? deliveries[0]?.held.queue.clock : undefined
    if (!clock) return undefined
    const now = clock.now()
    const end = Math.max(now, this.#endFor(deliveries))
    // If earlier waits are due and their timer has not fired yet, these deliveries must not overtake them.
    if (end > now || this.#wakesAt <= now) return this.#wait(deliveries, clock, end)
    this.#forgetEnded(now)
    return undefined
  }

  async #wait(deliveries: Deliveries, clock: Clock, end: number): Promise<void> {
    const woken = deferred()
    const unseen = deliveries.filter(({ held }) => !held.isSeen)
    for (const { held } of deliveries) if (held.isSeen) held.park()
    for (const { held } of unseen) held.beginWait(() => true)
    this.#waiting.set(woken, deliveries)
    this.#wakeAt(end, clock)
    void Promise.all(deliveries.map(({ held }) => held.whenOver())).then(() => this.#wake(woken))
    this.#sendBackIfNothingIsLost(deliveries, clock)
    await woken.promise
    for (const { held } of unseen) held.endWait()
  }

  /** Each part that begins to wait asks again. So a message goes back when its last part at work has met the limit too. */
  #sendBackIfNothingIsLost(deliveries: Deliveries, clock: Clock): void {
    for (const delivery of new Map(deliveries.map((each) => [each.root, each])).values()) {
      const { held } = delivery
      const cooldown = this.#cooldowns.get(nameOf(held.queue.name, cooldownKeyOf(held)))
      const restMs = cooldown && !cooldown.inPlace ? Math.ceil(cooldown.end - clock.now()) : 0
      if (restMs <= 0 || !shouldGoBack(delivery)) continue
      // Settles in this tick. Otherwise a sibling could begin its work meanwhile.
      held.settle({ kind: 'release', delivered: true, restMs }).catch((error) => held.reporter.onError(error))
      // The other members of a batch need not wait for this key.
      void held.whenOver().then(() => this.#wakeDue(clock))
    }
  }

  #wakeAt(at: number, clock: Clock): void {
    if (at >= this.#wakesAt) return
    this.#wakesAt = at
    this.#timer?.stop()
    this.#timer = clock.after(Math.max(0, at - clock.now()), () => this.#wakeDue(clock))
  }

  #wakeDue(clock: Clock): void {
    const now = clock.now()
    this.#wakesAt = NEVER
    for (const [woken, deliveries] of this.#waiting) {
      const end = this.#endFor(deliveries)
      if (end <= now) this.#wake(woken)
      else this.#wakeAt(end, clock)
    }
    this.#forgetEnded(now)
  }

  #wake(woken: Deferred<void>): void {
    woken.resolve()
    if (!this.#waiting.delete(woken) || this.#waiting.size > 0) return
    this.#timer?.stop()
    this.#wakesAt = NEVER
  }

  /** When the last cooldown ends that holds one of the deliveries back. */
  #endFor(deliveries: Deliveries): number {
    let end = -NEVER
    for (const { held } of deliveries.filter(({ held }) => held.isHeld))
      for (const key of [undefined, held.claim.key])
        end = Math.max(end, this.#cooldowns.get(nameOf(held.queue.name, key))?.end ?? end)
    return end
  }

  #forgetEnded(now: number): void {
    for (const [name, { end }] of this.#cooldowns) if (end <= now) this.#cooldowns.delete(name)
  }
}

/** Only other keys are worth a repeat of the calls before the split. A store that cannot cool down would hand out the next message. */
function shouldGoBack({ held, root }: DeliveryHandle<unknown>): boolean {
  if (!(held instanceof PartClaim) || held.parent !== root || !root.isHeld || root.wouldRepeatParts) return false
  if (!root.queue.backend.features.claimLimits) return false
  return (cooldownKeyOf(root) !== undefined || root.callsPassed === 0) && held.areAllUntouched
}

function nameOf(queue: string, key: string | undefined): string {
  return JSON.stringify([queue, key])
}
