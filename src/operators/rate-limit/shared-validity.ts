/**
 * The least time for which the permits of a limit's keys last beyond their round trips.
 *
 * A key's value waits for a lane after it has got its permit. If the permit ends meanwhile, the call costs two more bookings. That wait
 * is the same for all keys, and with many keys, each has too few calls to learn it.
 */

/** With more, calls would begin long after another worker has begun a cooldown. */
const MAX_MS = 100
/** The time rests where about one permit in fifty ends unused. */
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
