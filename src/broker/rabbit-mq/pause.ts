/**
 * Notices that a flow requests no messages, as with a concurrency of 0. The adapter gets no call then, so only a timer can tell.
 *
 *     running ──a minute without a request──▶ paused ──a request──▶ running
 */
import { REAL_CLOCK as clock, type Timer } from '../../contract/runtime/clock.ts'
import { MAX_UNWANTED_MS } from './demand.ts'

/** A call that fails has closed the channel, which the next receive reports. */
interface Prefetch {
  hasSurplus(): boolean
  giveBack(): Promise<void>
  restore(): Promise<void>
}

export class Pause {
  readonly prefetch: Prefetch
  #requestedAt = 0
  #timer: Timer | undefined
  /** Set while the flow is paused. */
  #givingBack: Promise<void> | undefined

  constructor(prefetch: Prefetch) {
    this.prefetch = prefetch
  }

  /** Returns a promise if the request ends a pause. */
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
