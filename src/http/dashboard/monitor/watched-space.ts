/**
 * Caches the findings of the whole store, such as low free space, for the monitor. Finding out what fills a store means
 * reading all its queues, so a poll waits only briefly, and the diagnosis finishes in the background.
 */

import type { Backend } from '../../../contract/driver/driver.ts'
import type { Finding } from '../../../contract/monitoring/finding.ts'
import { type Clock, waitAtMost } from '../../../contract/runtime/clock.ts'
import { diagnoseStore } from '../../../diagnosis/store/findings.ts'
import { partlyRead } from '../../../diagnosis/unchecked.ts'

const MAX_AGE_MS = 10_000
const MAX_WAIT_MS = 1_000

export class WatchedSpace {
  readonly backend: Backend
  readonly clock: Clock
  findings: readonly Finding[] = [{ ...partlyRead('The limits of the store', 'Wait a moment.'), isOfStore: true }]
  /** When the next diagnosis is due. It is `Infinity` while a diagnosis is running. */
  #dueAt = Number.NEGATIVE_INFINITY

  constructor(backend: Backend, clock: Clock) {
    this.backend = backend
    this.clock = clock
  }

  /** Starts a diagnosis if one is due, and waits for it for up to `MAX_WAIT_MS`. Never rejects. */
  async update(): Promise<void> {
    if (this.clock.now() < this.#dueAt) return
    this.#dueAt = Number.POSITIVE_INFINITY
    await waitAtMost(this.clock, MAX_WAIT_MS, this.#diagnose())
  }

  async #diagnose(): Promise<void> {
    this.findings = await diagnoseStore(this.backend)
    this.#dueAt = this.clock.now() + MAX_AGE_MS
  }
}
