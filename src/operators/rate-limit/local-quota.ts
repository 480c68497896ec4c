/**
 * The quota of one key of a limit that holds in this process.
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

  /** Ends the pause that the lower limit has put after the last value. `calls` has no pace, so only a cooldown makes it due later. */
  onRaised(now: number): void {
    this.passes.unblock(this.calls.dueAt(now))
    wake(this.calls)
  }

  isIdle(now: number): boolean {
    return [this.passes, this.calls].every((each) => each.line.size === 0 && each.delayMs(this.terms.limit, now) <= 0)
  }
}
