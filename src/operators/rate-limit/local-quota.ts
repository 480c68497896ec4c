/**
 * The quota of one key of a limit that holds in this process.
 */

import type { Quota } from '../../engine/work/rate-charges.js'
import { RateWindow, type Terms } from '../../engine/work/rate-window.js'

export class LocalQuota implements Quota {
  readonly passes: RateWindow
  readonly calls: RateWindow

  constructor(readonly terms: Terms) {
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

  isIdle(now: number): boolean {
    return [this.passes, this.calls].every((each) => each.line.size === 0 && each.delayMs(this.terms.limit, now) <= 0)
  }
}
