/**
 * Reports once when a store goes down, and once when it comes back. `millrace serve` prints that.
 *
 * A probe of its own decides, because the answers to clients would flap: some come from memory, and one queue may fail alone.
 * It probes only on request, and during an outage. So a server without visitors puts no load on its store.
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
  /** Set from the begin of a pause to the end of the probe behind it. */
  #timer: Timer | undefined
  #isDown = false
  #isStopped = false

  constructor(backend: Backend, onChange: (outage: Error | undefined) => void) {
    this.onChange = onChange
    this.#backend = backend
    this.#clock = clockOf(backend.scheduler)
  }

  /** All calls within one pause share one probe. */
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
      // A refusal is an answer too. The requests that meet it report it.
      (error) => (error instanceof BackendUnavailableError ? error : undefined),
    )
    if (this.#isStopped) return
    if (this.#isDown !== Boolean(outage)) this.onChange(outage)
    this.#isDown = Boolean(outage)
    this.#timer = undefined
    if (outage) this.probeSoon()
  }

  /** On SQLite only the list leaves an old file as it is. On a server the list is costly. */
  #read(): Promise<unknown> {
    const backend = this.#backend
    return backend.features.upgradesOnUse ? backend.queues() : onDriver(backend, '', (driver) => driver.settings({}))
  }
}
