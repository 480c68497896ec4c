/** The prefetch that the flows of an adapter need. It outlasts an outage. */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'

export const MAX_PREFETCH = 65_535
/** A pushed message that waits so long is kept from other workers, and nears the server's `consumer_timeout`. */
export const MAX_UNWANTED_MS = 60_000

export class Demand {
  readonly fixedPrefetch: number | undefined
  #peak = 1
  /** When a flow last wanted more than half of the peak, and the most that any has wanted since. */
  #neededAt = 0
  #peakSince = 1

  constructor(fixedPrefetch: number | undefined) {
    this.fixedPrefetch = fixedPrefetch
  }

  get prefetch(): number {
    return this.fixedPrefetch ?? Math.min(this.#peak, MAX_PREFETCH)
  }

  onReceive(wanted: number): void {
    this.#peak = Math.max(this.#peak, wanted)
    this.#peakSince = Math.max(this.#peakSince, wanted)
    if (2 * wanted <= this.#peak) return
    this.#neededAt = clock.now()
    this.#peakSince = 1
  }

  /** Forgets the peak if a pushed message has waited too long, and no flow has needed the prefetch since its arrival. */
  tryShrink(arrivedAt: number): boolean {
    if (arrivedAt <= this.#neededAt || clock.now() - arrivedAt < MAX_UNWANTED_MS) return false
    this.#peak = this.#peakSince
    return true
  }
}
