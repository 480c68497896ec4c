/**
 * Learns how long the permits of a shared `rateLimit` with `by` must stay valid. `permits.ts` reports each permit as
 * used or unused, and reads `ms` as the minimum validity beyond the round trip.
 *
 * With `by`, a value first gets its permit, and then waits for a concurrency slot. If the permit expires meanwhile, the
 * call costs two more requests to the store. That wait is the same for all keys, and with many keys each has too few
 * calls to learn it, so the keys share one estimate.
 */

/** The maximum validity. With longer permits, calls could start long after another worker has begun a cooldown. */
const MAX_MS = 100
/**
 * How much an unused or a used permit changes the validity. It settles where about one permit in fifty expires unused.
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
