/**
 * Tracks the messages and parts of one consumer that stay claimed while they wait for a service, either in a lane or in
 * a `rateLimit`. `wait.ts` registers them.
 *
 * When a shutdown begins, the waits that would outlast its `drainMs` are ended at once, because waiting for them would
 * be pointless.
 */
import type { Clock, Timer } from '../../../contract/runtime/clock.ts'

/** How often a shutdown rechecks the waits, because another call or another worker may have extended a cooldown. */
const REVIEW_MS = 100

export interface KnownWait {
  /** When the wait ends, at the earliest. */
  readonly until: () => number
  readonly giveUp: () => void
}

export class LaneWaits {
  readonly #waits = new Map<object, KnownWait>()
  #drain: { readonly endsAt: number; readonly clock: Clock } | undefined
  #timer: Timer | undefined

  set(held: object, wait: KnownWait): void {
    this.#waits.set(held, wait)
    this.#review(held, wait)
  }

  delete(held: object): void {
    this.#waits.delete(held)
    if (this.#waits.size > 0) return
    this.#timer?.stop()
    this.#timer = undefined
  }

  onDrain(endsAt: number, clock: Clock): void {
    this.#drain = { endsAt, clock }
    this.#reviewAll()
  }

  #reviewAll(): void {
    this.#timer?.stop()
    this.#timer = undefined
    for (const [held, wait] of this.#waits) this.#review(held, wait)
  }

  #review(held: object, wait: KnownWait): void {
    if (!this.#drain) return
    const { endsAt, clock } = this.#drain
    if (Math.max(wait.until(), clock.now()) < endsAt) this.#timer ??= clock.after(REVIEW_MS, () => this.#reviewAll())
    else {
      this.delete(held)
      wait.giveUp()
    }
  }
}
