/**
 * Says when a request must take one message despite `fifoBatch`. SQS counts a receive for each follower of a message that fails, so
 * the followers would use up their deliveries without running.
 *
 * A request cannot name a group, and single messages cost ten times the requests. So one failure among successes ends no batches.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import type { Message } from '../pull/intake.ts'

/** If a message has not come back so long after its delay, another worker probably has it. */
const OVERDUE_MS = 2_000

export class Setbacks {
  /** A message has been released, and none has succeeded since. */
  #isFailing = false
  /** The heads that have been delivered before, by receipt, and when each will be visible again. */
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

  /** The message has been released, or its lease extended. */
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
