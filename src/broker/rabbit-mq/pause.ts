/**
 * Detects that a pipeline has stopped requesting messages, for example at a concurrency of 0, so that `subscription.ts`
 * can return its prefetched messages to RabbitMQ. The adapter receives no calls in that state, so only a timer can
 * detect it.
 *
 *     running ──a minute without a request──▶ paused ──a request──▶ running
 */
import { REAL_CLOCK as clock, type Timer } from '../../contract/runtime/clock.ts'
import { MAX_UNWANTED_MS } from './demand.ts'

/**
 * The subscription's operations for giving up and restoring its prefetch. Their errors can be ignored, because a failed
 * call closes the channel, which the next `receive` reports.
 */
interface Prefetch {
  hasSurplus(): boolean
  giveBack(): Promise<void>
  restore(): Promise<void>
}

export class Pause {
  readonly prefetch: Prefetch
  #requestedAt = 0
  #timer: Timer | undefined
  /** Set while the pipeline is paused. Resolves when the prefetched messages have been returned. */
  #givingBack: Promise<void> | undefined

  constructor(prefetch: Prefetch) {
    this.prefetch = prefetch
  }

  /**
   * Records a request for messages. If it ends a pause, returns a promise that resolves when the prefetch is restored.
   */
  onRequest(): Promise<void> | undefined {
    const givingBack = this.#givingBack
    this.#givingBack = undefined
    this.#requestedAt = clock.now()
    if (!this.#timer) this.#checkIn(MAX_UNWANTED_MS)
    return givingBack?.then(() => this.#timer && this.prefetch.restore()).catch(() => {})
  }

  stop(): void {
    this.#timer?.stop()
    this.#timer = this.#givingBack = undefined
  }

  #checkIn(ms: number): void {
    this.#timer = clock.after(ms, () => this.#check(), { unref: true })
  }

  #check(): void {
    const leftMs = this.#requestedAt + MAX_UNWANTED_MS - clock.now()
    if (leftMs <= 0 && this.prefetch.hasSurplus()) this.#givingBack ??= this.prefetch.giveBack().catch(() => {})
    this.#checkIn(leftMs > 0 ? leftMs : MAX_UNWANTED_MS)
  }
}
