/**
 * Stops a consumer. Each step ends early when it has nothing left to wait for:
 *
 *     draining ──drainMs──▶ grace ──graceMs──▶ releasing ──the store has answered──▶ closed
 *
 * While draining, handlers go on undisturbed. Then their signals abort, and during the grace they may still settle. Then the
 * engine releases the other messages, and late settlements answer `'stale'`.
 */
import type { CancelledError } from '../../contract/errors.js'
import type { Clock, Timer } from '../async/clock.js'
import { deferred } from '../async/deferred.js'
import type { StopOptions } from './scope.js'

export interface StoppingOwner {
  readonly queue: { readonly clock: Clock }
  /** User code holds a message that it can still settle, or a handler has not ended. */
  readonly hasOpenWork: boolean
  /** The consumer holds a message, or a claim is on its way. */
  readonly isBusy: boolean
  releaseUnseen(): void
  abortSignals(reason: CancelledError): void
  releaseAll(): void
}

type Step = 'drainMs' | 'graceMs'

export class Stopping {
  /** The grace is over: the engine releases all messages. */
  isReleasing = false
  #step: Step | undefined
  #stepBeganAt = 0
  #timer: Timer | undefined
  #endWait: (() => void) | undefined

  constructor(
    readonly owner: StoppingOwner,
    readonly cancelled: CancelledError,
    readonly bounds: { drainMs: number; graceMs: number },
  ) {}

  /** Calls `close` when every message is settled or released, or counted as abandoned. */
  async run(close: () => void): Promise<void> {
    const { owner } = this
    owner.releaseUnseen()
    // A step without work awaits nothing. Otherwise an abort would reach the handlers a turn late.
    if (owner.hasOpenWork && this.bounds.drainMs > 0) await this.#wait('drainMs')
    owner.abortSignals(this.cancelled)
    if (owner.hasOpenWork && this.bounds.graceMs > 0) await this.#wait('graceMs')
    this.isReleasing = true
    owner.releaseAll()
    if (owner.isBusy) await this.#wait(undefined)
    close()
  }

  /** A second stop can only end sooner than the first. */
  shorten({ drainMs, graceMs }: StopOptions): void {
    const { bounds } = this
    bounds.drainMs = Math.min(bounds.drainMs, drainMs ?? bounds.drainMs)
    bounds.graceMs = Math.min(bounds.graceMs, graceMs ?? bounds.graceMs)
    if (this.#step) this.#arm(this.#step)
  }

  /** A message was settled, a handler has ended, or a claim was answered. */
  onProgress(): void {
    if (!(this.#step ? this.owner.hasOpenWork : this.owner.isBusy)) this.#endWait?.()
  }

  async #wait(step: Step | undefined): Promise<void> {
    const over = deferred()
    this.#endWait = over.resolve
    this.#step = step
    this.#stepBeganAt = this.owner.queue.clock.now()
    if (step) this.#arm(step)
    await over.promise
    this.#timer?.stop()
    this.#endWait = undefined
    this.#step = undefined
  }

  #arm(step: Step): void {
    const restMs = this.#stepBeganAt + this.bounds[step] - this.owner.queue.clock.now()
    this.#timer?.stop()
    if (restMs <= 0) this.#endWait?.()
    else this.#timer = this.owner.queue.clock.after(restMs, () => this.#endWait?.())
  }
}
