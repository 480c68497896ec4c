/**
 * Computes the prefetch count for the RabbitMQ adapter, from the peak number of messages that its pipelines have wanted
 * at once. `rabbit-mq.ts` owns the `Demand` object, so the value survives a reconnect, and `subscription.ts` applies
 * it.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'

export const MAX_PREFETCH = 65_535
/**
 * How long a pushed message may wait unrequested before the adapter tries to lower its prefetch. Such a message is
 * unavailable to other workers, and approaches the server's `consumer_timeout`.
 */
export const MAX_UNWANTED_MS = 60_000

export class Demand {
  readonly fixedPrefetch: number | undefined
  #peak = 1
  /**
   * When a pipeline last wanted more than half of the peak number of messages, which determines the prefetch count.
   * `#peakSince` is the highest demand since then.
   */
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

  /**
   * Lowers the prefetch count to what the pipelines have recently wanted, and returns true if it did. It does so only
   * if the buffered message that arrived at `arrivedAt` has waited too long, and no pipeline has needed the high
   * prefetch since then.
   */
  tryShrink(arrivedAt: number): boolean {
    if (arrivedAt <= this.#neededAt || clock.now() - arrivedAt < MAX_UNWANTED_MS) return false
    this.#peak = this.#peakSince
    return true
  }
}
