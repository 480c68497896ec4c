/**
 * Learns how long the *permits* of a `rateLimit` with `backend` and `by` must stay valid. A permit is the store's
 * permission to start calls within a short period. `permits.ts` reports each permit as used or unused, and asks for new
 * permits that last at least `ms` longer than a round trip.
 *
 * With `by`, a message first gets its permit, and then waits for a concurrency slot. If the permit expires meanwhile,
 * the call costs two more requests to the store. All keys share one estimate, because the wait for a slot is the same
 * for all of them, and a single key may have too few calls to learn from.
 */

/**
 * The maximum extra time for which a permit (the store's permission to start calls) stays valid. With longer permits,
 * calls could start long after a `RetryAfter` in another worker has paused the limit.
 */
const MAX_MS = 100
/**
 * How the validity of permits (the store's permissions to start calls) changes when one expires unused, and when one is
 * used. With these steps, about one permit in fifty expires unused.
 */
const STEPS_MS = { unused: 5, used: -0.1 }

export class SharedValidity {
  #ms = 0

  get ms(): number {
    return this.#ms
  }

  onEnded(permit: 'used' | 'unused'): void {
    this.#ms = Math.min(Math.max(0, this.#ms + STEPS_MS[permit]), MAX_MS)
  }
}
