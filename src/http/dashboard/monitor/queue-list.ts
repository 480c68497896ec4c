/**
 * The names in a store. Reading them is costly: Redis walks all its keys, and etcd takes a request for each queue.
 */

import { type Clock, waitAtMost } from '../../../contract/clock.js'
import type { Backend } from '../../../contract/driver.js'
import { withWatchdog } from './watchdog.js'

const USUAL_AGE_MS = 5_000
/** A list that has taken long serves for so many times as long, up to `MAX_AGE_MS`. */
const AGE_FACTOR = 5
const MAX_AGE_MS = 60_000
/** After this time a round goes on with the last names, and a later round gets the new ones. */
const MAX_WAIT_MS = 1_000

export class QueueList {
  readonly #backend: Backend
  readonly #clock: Clock
  #names: readonly string[] | undefined
  #reading: Promise<void> | undefined
  #beganAt = -Infinity
  #maxAgeMs = USUAL_AGE_MS

  constructor(backend: Backend, clock: Clock) {
    this.#backend = backend
    this.#clock = clock
  }

  /** Makes the next `read` go to the store. */
  expire(): void {
    this.#beganAt = -Infinity
  }

  /** Fulfils with the sorted names. Rejects if the store refuses them, or gives none in time and there are no earlier ones. */
  async read(): Promise<readonly string[]> {
    if (this.#names && this.#clock.now() - this.#beganAt < this.#maxAgeMs) return this.#names
    this.#reading ??= this.#list().finally(() => {
      this.#reading = undefined
    })
    const reading = this.#reading
    if (this.#names?.length) await waitAtMost(this.#clock, MAX_WAIT_MS, reading)
    if (!this.#names?.length) await withWatchdog(this.#clock, (watchdog) => watchdog.guard(() => reading))
    return this.#names ?? []
  }

  async #list(): Promise<void> {
    const beganAt = this.#clock.now()
    this.#beganAt = beganAt
    try {
      this.#names = await this.#backend.queues()
      this.#maxAgeMs = Math.min(MAX_AGE_MS, Math.max(USUAL_AGE_MS, AGE_FACTOR * (this.#clock.now() - beganAt)))
    } catch (error) {
      this.#names = undefined
      throw error
    }
  }
}
