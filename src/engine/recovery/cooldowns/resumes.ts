/**
 * Lets `queue.resume({ key })` also end the pause of a `rateLimit`. One `RetryAfter` can pause a key twice: in the
 * store, and in a `rateLimit` of this process. `resume` ends only the pause in the store, and the store sends no
 * notification of that. So the consumer polls the store while both pauses last, and ends the limit's pause when the
 * store's is gone.
 */

import { lacksVerb } from '../../../contract/driver/whole-driver.ts'
import type { Timer } from '../../../contract/runtime/clock.ts'
import type { StoreClaim } from '../../claim/store-claim.ts'
import type { RateCharge } from '../../delivery/passage.ts'

const ASK_EVERY_MS = 2_000

interface Twin {
  readonly limits: readonly RateCharge[]
  /** When the key's pause in the store ends, once the store has confirmed that pause. */
  storedUntil: number
}

export class Resumes {
  readonly #twins = new Map<string, Twin>()
  #timer: Timer | undefined

  /**
   * Records that a `RetryAfter` has paused these rate limits for the message's key. If the store then pauses that key
   * too, a `resume()` must end both pauses.
   */
  expect(root: StoreClaim, all: readonly RateCharge[]): void {
    const { key } = root.claim
    const limits = all.filter((limit) => limit.key === key)
    if (key === undefined || limits.length === 0 || lacksVerb(root.queue.driver, 'findPauses')) return
    this.#twins.set(key, { storedUntil: Number.NEGATIVE_INFINITY, ...this.#twins.get(key), limits })
    this.#askLater(root)
  }

  /**
   * Call it just before the message is released with a cooldown. Records the cooldown's end once the store confirms it.
   */
  onCooling(root: StoreClaim, ms: number): void {
    const { key } = root.claim
    if (key === undefined || !this.#twins.has(key)) return
    const until = root.queue.clock.now() + ms
    void root.whenOver().then(() => {
      const twin = this.#twins.get(key)
      if (twin && root.endedAs === 'released') twin.storedUntil = Math.max(twin.storedUntil, until)
    })
  }

  stop(): void {
    this.#timer?.stop()
    this.#twins.clear()
  }

  #askLater(root: StoreClaim): void {
    if (this.#twins.size === 0 || root.isStopping) return
    this.#timer ??= root.queue.clock.after(ASK_EVERY_MS, () => void this.#ask(root), { unref: true })
  }

  async #ask(root: StoreClaim): Promise<void> {
    const { queue } = root
    const now = queue.clock.now()
    for (const [key, { limits }] of this.#twins)
      if (limits.every((limit) => limit.coolsUntil() <= now)) this.#twins.delete(key)
    const stored = [...this.#twins].filter(([, { storedUntil }]) => storedUntil > now + ASK_EVERY_MS)
    const keys = stored.map(([key]) => key)
    const asking = keys.length > 0 && queue.request((driver) => driver.findPauses(keys), { boundMs: ASK_EVERY_MS })
    // Ignore store errors here, because an unreachable store causes its own warning.
    const pauses = asking && (await asking.catch(() => undefined))
    for (const [index, [key, twin]] of stored.entries()) {
      if (!pauses || pauses.areKeysPaused[index] || this.#twins.get(key) !== twin) continue
      this.#twins.delete(key)
      for (const limit of twin.limits) limit.endCooldown()
    }
    this.#timer = undefined
    this.#askLater(root)
  }
}
