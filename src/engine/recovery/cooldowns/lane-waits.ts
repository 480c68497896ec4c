/**
 * Tracks the messages that one consumer keeps claimed while they wait out a cooldown, a rate limit or an outage.
 * `wait.ts` registers each wait with its expected end.
 *
 * When a shutdown begins, a message whose wait would outlast `drainMs` is released at once, because it could not be
 * processed in time anyway.
 */
import type { Clock, Timer } from '../../../contract/runtime/clock.ts'

/**
 * How often a shutdown rechecks whether the waiting calls can still start within `drainMs`. Another call or another
 * worker may have extended their `RetryAfter` pause.
 */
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
