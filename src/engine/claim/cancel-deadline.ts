/**
 * Tracks the deadline of a consumer's shutdown: the time at which the shutdown began, plus `drainMs`, plus `graceMs`.
 *
 * A handler can still be running although its message is already acked, as with `autoAck`. `SettledWork` aborts such
 * handlers at this deadline.
 */
import type { Clock } from '../../contract/runtime/clock.ts'

export interface Bounds {
  readonly drainMs: number
  readonly graceMs: number
}

/** The times that one shutdown request specifies. Either may be omitted. */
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

  /** The deadline, or `Infinity` if no shutdown has begun. */
  get at(): number {
    return this.#drainEndsAt + this.#graceMs
  }

  /** Starts the shutdown. A later call can only shorten the drain time and the grace period. */
  set(bounds: StopBounds): void {
    const now = this.clock.now()
    const unset = this.isSet ? { drainMs: Number.POSITIVE_INFINITY, graceMs: this.#graceMs } : this.defaults
    const { drainMs = unset.drainMs, graceMs = unset.graceMs } = bounds
    this.#stoppedAt ??= now
    this.#drainEndsAt = Math.min(this.#drainEndsAt, Math.max(now, this.#stoppedAt + drainMs))
    this.#graceMs = Math.min(this.#graceMs, graceMs)
  }
}
