/**
 * Predicts whether the next message from an SQS FIFO queue is likely to fail. If so, `puller.ts` requests a single
 * message, even if the `fifoBatch` option allows more. The reason is that when a message fails, the later messages of
 * its FIFO group that were received with it must be released too. SQS counts a delivery for each of them, so they would
 * use up their deliveries without ever running.
 *
 * A request cannot exclude one FIFO group, so batching can only be turned off for the whole queue, which needs up to
 * ten times as many requests. Batching therefore resumes after the next ack, unless a redelivered message is about to
 * return.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import type { Message } from '../pull/intake.ts'

/** If a failed message has not returned this long after its delay, another worker has probably received it. */
const OVERDUE_MS = 2_000

export class FailurePredictor {
  /** True if a message has been released, and none has been acked since. */
  #isFailing = false
  /**
   * The redelivered messages that were first in their group, by receipt handle, with the time at which each becomes
   * visible again.
   */
  readonly #repeated = new Map<string, { readonly id: string; visibleAt: number }>()

  /** Whether a request that stays open for `waitMs` may bring a message that is likely to fail. */
  expectsFailure(waitMs: number): boolean {
    const now = clock.now()
    for (const [receipt, { visibleAt }] of this.#repeated)
      if (visibleAt + OVERDUE_MS < now) this.#repeated.delete(receipt)
    return this.#isFailing || [...this.#repeated.values()].some(({ visibleAt }) => visibleAt <= now + waitMs)
  }

  onReceived({ id, receipt, deliveryCount = 1 }: Message, leaseMs: number): void {
    if (deliveryCount === 1) return
    for (const [earlier, head] of this.#repeated) if (head.id === id) this.#repeated.delete(earlier)
    this.#repeated.set(receipt, { id, visibleAt: clock.now() + leaseMs })
  }

  /**
   * Records that a message is hidden for `forMs` from now, because it was released with a delay or its lease was
   * extended.
   */
  onHidden(receipt: string, forMs: number): void {
    const head = this.#repeated.get(receipt)
    if (head) head.visibleAt = clock.now() + forMs
  }

  onReleased(receipt: string, delayMs: number): void {
    this.#isFailing = true
    this.onHidden(receipt, delayMs)
  }

  onAcked(receipt: string): void {
    this.#isFailing = false
    this.#repeated.delete(receipt)
  }
}
