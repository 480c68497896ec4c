/**
 * The findings of the whole store. To name what fills a store takes reads of all its queues, so a poll waits only a moment for them.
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
  /** Infinite while a diagnosis runs. */
  #dueAt = Number.NEGATIVE_INFINITY

  constructor(backend: Backend, clock: Clock) {
    this.backend = backend
    this.clock = clock
  }

  /** Never rejects. */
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
