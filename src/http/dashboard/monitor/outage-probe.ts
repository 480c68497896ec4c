/**
 * Detects when a store goes down and when it comes back, so that `millrace serve` can log each change once.
 *
 * It sends its own test request to the store. The results of client requests would be unreliable, because some come
 * from a cache, and a single queue may fail while the store is up. The test request is sent only on demand, and
 * repeatedly during an outage. So an idle server puts no load on a healthy store.
 */

import type { Backend } from '../../../contract/driver/driver.ts'
import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import { inBackground } from '../../../contract/runtime/background.ts'
import { type Clock, clockOf, type Timer } from '../../../contract/runtime/clock.ts'
import { onDriver } from '../../../diagnosis/open.ts'
import { withWatchdog } from './watchdog.ts'

const PAUSE_MS = 2_000

export class OutageProbe {
  readonly onChange: (outage: Error | undefined) => void
  readonly #backend: Backend
  readonly #clock: Clock
  /** The timer for the next test request to the store. It stays set until that request has finished. */
  #timer: Timer | undefined
  #isDown = false
  #isStopped = false

  constructor(backend: Backend, onChange: (outage: Error | undefined) => void) {
    this.onChange = onChange
    this.#backend = backend
    this.#clock = clockOf(backend.scheduler)
  }

  /** Schedules a test request to the store, unless one is already pending. */
  probeSoon(delayMs = PAUSE_MS): void {
    if (!this.#isStopped) this.#timer ??= this.#clock.after(delayMs, () => void inBackground(() => this.#probe()))
  }

  stop(): void {
    this.#isStopped = true
    this.#timer?.stop()
  }

  async #probe(): Promise<void> {
    const outage = await withWatchdog(this.#clock, (watchdog) => watchdog.guard(() => this.#read())).then(
      () => undefined,
      // Any other error proves that the store is reachable. It need not be logged here, because the client requests
      // that meet the same error report it.
      (error) => (error instanceof BackendUnavailableError ? error : undefined),
    )
    if (this.#isStopped) return
    if (this.#isDown !== Boolean(outage)) this.onChange(outage)
    this.#isDown = Boolean(outage)
    this.#timer = undefined
    if (outage) this.probeSoon()
  }

  /**
   * Makes a cheap request to the store. On SQLite it lists the queues, because any other request would upgrade an old
   * file. On a server, listing is expensive.
   */
  #read(): Promise<unknown> {
    const backend = this.#backend
    return backend.features.upgradesOnUse ? backend.queues() : onDriver(backend, '', (driver) => driver.settings({}))
  }
}
