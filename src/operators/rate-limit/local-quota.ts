/**
 * The in-memory counters for one key of a `rateLimit` without a `backend`. `limit.ts` creates one for each key.
 *
 * There are two counters. `passes` makes deliveries leave the operator at even intervals. `calls` counts the actual
 * calls of the next handler or stage, and allows at most `limit` of them in any `perMs`.
 */

import type { Quota } from '../../engine/step/rates/rate-charges.ts'
import { RateWindow, type Terms, wake } from '../../engine/step/rates/rate-window.ts'

export class LocalQuota implements Quota {
  readonly terms: Terms
  readonly passes: RateWindow
  readonly calls: RateWindow

  constructor(terms: Terms) {
    this.terms = terms
    this.passes = new RateWindow(terms, 'even')
    this.calls = new RateWindow(terms, 'free')
  }

  dueAt(now: number): number {
    return this.passes.dueAt(now)
  }

  coolDown(ms: number, now: number): void {
    this.passes.blockUntil(now + ms)
    this.calls.blockUntil(now + ms)
  }

  endCooldown(): void {
    this.passes.unblock()
    this.calls.unblock()
  }

  /**
   * Called when `limitsFrom` raises the key's limit. Ends the gap that the old limit imposed after the last delivery,
   * but keeps any pause from a `RetryAfter`. `calls.dueAt` gives the end of such a pause, because nothing else moves
   * that time into the future.
   */
  onRaised(now: number): void {
    this.passes.unblock(this.calls.dueAt(now))
    wake(this.calls)
  }

  isIdle(now: number): boolean {
    return [this.passes, this.calls].every((each) => each.line.size === 0 && each.delayMs(this.terms.limit, now) <= 0)
  }
}
