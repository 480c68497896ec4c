/** The instant at which the drain and the grace of a stop are over. */
import type { Clock } from '../../contract/runtime/clock.ts'

export interface Bounds {
  readonly drainMs: number
  readonly graceMs: number
}

/** The bounds that a stop names. */
export type StopBounds = { readonly [Name in keyof Bounds]?: number | undefined }

export class CancelDeadline {
  readonly clock: Clock
  readonly defaults: Bounds
  #stoppedAt: number | undefined
  #drainEndsAt = Number.POSITIVE_INFINITY
  #graceMs = Number.POSITIVE_INFINITY

  constructor(clock: Clock, defaults: Bounds) {
    this.clock = clock
    this.defaults = defaults
  }

  get isSet(): boolean {
    return this.#stoppedAt !== undefined
  }

  /** Infinite before the first stop. */
  get at(): number {
    return this.#drainEndsAt + this.#graceMs
  }

  /** A second stop can only shorten the drain and the grace of the first. */
  set(bounds: StopBounds): void {
    const now = this.clock.now()
    const unset = this.isSet ? { drainMs: Number.POSITIVE_INFINITY, graceMs: this.#graceMs } : this.defaults
    const { drainMs = unset.drainMs, graceMs = unset.graceMs } = bounds
    this.#stoppedAt ??= now
    this.#drainEndsAt = Math.min(this.#drainEndsAt, Math.max(now, this.#stoppedAt + drainMs))
    this.#graceMs = Math.min(this.#graceMs, graceMs)
  }
}
