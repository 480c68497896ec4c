/**
 * Runs the graceful shutdown of one consumer, for `Consumer.stop`. Each phase ends early when it has nothing left to
 * wait for:
 *
 *     draining ──drainMs──▶ grace ──graceMs──▶ releasing ──the store has answered──▶ closed
 *
 * While draining, handlers continue undisturbed. Then their signals abort, and they may still settle their messages
 * during the grace period. Then the engine releases the remaining messages, and a later `ack()` returns `'stale'`.
 *
 * Work that continues after its message was acked follows other rules: see `../claim/settled-work.ts`.
 *
 * The whole shutdown has one deadline, 5 s after `drainMs` plus `graceMs`. If a claim request is answered just before
 * that deadline, the release of its messages gets only the remaining time.
 */

import { lacksVerb } from '../../contract/driver/whole-driver.ts'
import type { CancelledError } from '../../contract/errors/errors.ts'
import { type Clock, type Timer, waitAtMost } from '../../contract/runtime/clock.ts'
import type { ClaimContext } from '../claim/context.ts'
import { SETTLE_BOUND_MS } from '../store/settlements.ts'
import type { ClaimCalls } from './claim-calls.ts'
import { releaseNewestFirst } from './inbox.ts'

export interface StopOptions {
  readonly drainMs?: number | undefined
  readonly graceMs?: number | undefined
  /** Why the consumer stops. It becomes the `cause` of the error that signals abort with. */
  readonly reason?: unknown
  /**
   * `true` for a normal end: the queue is empty, or downstream has unsubscribed. Otherwise the consumer is being
   * cancelled, for example by a signal.
   */
  readonly isEnd?: boolean
  /** Creates the error with which pending `next()` calls reject. By default, the stream just completes. */
  readonly error?: ((cancelled: Error) => unknown) | undefined
}

const runningStops = new WeakMap<Clock, Set<Promise<unknown>>>()

export function noteStop(clock: Clock, closed: Promise<unknown>): void {
  const stops = (runningStops.get(clock) ?? new Set()).add(closed)
  runningStops.set(clock, stops)
  void closed.then(() => stops.delete(closed))
}

/** Resolves when all consumers of the process that are currently shutting down after a cancel have closed. */
export function whenStopsHaveEnded(clock: Clock): Promise<unknown> {
  return Promise.all(runningStops.get(clock) ?? [])
}

type Phase = 'drainMs' | 'graceMs'

export class Stopping {
  readonly context: ClaimContext
  readonly calls: ClaimCalls
  readonly #bounds: Record<Phase, number>
  #deadline = Number.POSITIVE_INFINITY
  #phase: Phase | undefined
  #phaseBeganAt = 0
  #timer: Timer | undefined
  #endWait: (() => void) | undefined

  constructor(
    context: ClaimContext,
    calls: ClaimCalls,
    { drainMs = context.options.drainMs, graceMs = context.options.graceMs }: StopOptions,
  ) {
    this.context = context
    this.calls = calls
    this.#bounds = { drainMs, graceMs }
    this.#shortenDeadline()
  }

  get graceMs(): number {
    return this.#bounds.graceMs
  }

  /**
   * Runs the shutdown. Calls `onReleased` when every message is settled or released, or the store has failed to confirm
   * that in time.
   */
  async run(cancelled: CancelledError, onReleased: () => void): Promise<void> {
    const { workload } = this.context
    workload.enter('stopping')
    workload.stopReason = cancelled
    workload.cooldowns.onStop()
    workload.settled.onStop(workload.claims.filter(({ handlers }) => handlers.isAtWork))
    releaseNewestFirst(workload.claims.filter(({ mayGoBack, stagesPassed }) => mayGoBack && stagesPassed === 0))
    for (const claim of workload.claims) claim.resumableSplit?.onStop()

    // Drain: running handlers continue undisturbed. Without work, skip the `await`, which would delay the abort by a
    // tick.
    if (this.#hasOpenWork && this.#bounds.drainMs > 0) await this.#wait('drainMs')

    // Grace period: the handlers' signals abort, but the handlers may still settle their messages.
    for (const claim of workload.claims) if (claim.isHeld) claim.abort(cancelled)
    if (this.#hasOpenWork && this.#bounds.graceMs > 0) await this.#wait('graceMs')

    // Release: each claim that is left goes back to its queue.
    workload.enter('releasing')
    const overdue = workload.claims.filter(({ handlers }) => handlers.isAtWork && handlers.abortReason)
    // A blocked event loop may have used up the time, so extend the deadline to let the store confirm the releases.
    this.#deadline = Math.max(this.#deadline, this.#now + SETTLE_BOUND_MS)
    workload.settleBoundMs = () => this.#settleBoundMs
    releaseNewestFirst(workload.claims)
    if (this.calls.isBusy) await this.#wait(undefined)

    const { driver, clock, backend } = this.context.queue
    const leaveMs = this.#settleBoundMs + (backend.features.leaveMs ?? 0)
    if (!lacksVerb(driver, 'leave')) await waitAtMost(clock, leaveMs, driver.leave(this.calls.withdrawal))
    // A handler may be reading a stream that ended only now, when its message was released. Give that handler a grace
    // period to finish.
    this.#bounds.graceMs = Math.min(this.graceMs, this.#settleBoundMs)
    if (overdue.some(({ hasCutStream, handlers }) => hasCutStream && handlers.isAtWork)) await this.#wait('graceMs')
    for (const claim of overdue) workload.settled.giveUp(claim)
    onReleased()
  }

  /** Applies the options of a second `stop` call, which can shorten the shutdown's deadlines but not extend them. */
  shorten({ drainMs, graceMs }: StopOptions): void {
    const bounds = this.#bounds
    bounds.drainMs = Math.min(bounds.drainMs, drainMs ?? bounds.drainMs)
    bounds.graceMs = Math.min(bounds.graceMs, graceMs ?? bounds.graceMs)
    this.#shortenDeadline()
    if (this.#phase) this.#arm(this.#phase)
  }

  /**
   * Call it when a message was settled, a handler has ended, or a claim request was answered. Ends the current phase of
   * the shutdown if nothing is left to wait for.
   */
  onProgress(): void {
    if (!(this.#phase ? this.#hasOpenWork : this.calls.isBusy)) this.#endWait?.()
  }

  get #now(): number {
    return this.context.queue.clock.now()
  }

  /**
   * How long an ack or a release may still wait for the store. Rounded to 10 ms, so that the releases of one tick have
   * the same timeout and can share one store call.
   */
  get #settleBoundMs(): number {
    return Math.min(SETTLE_BOUND_MS, Math.max(0, 10 * Math.ceil((this.#deadline - this.#now) / 10)))
  }

  #shortenDeadline(): void {
    const { drainMs, graceMs } = this.#bounds
    this.#deadline = Math.min(this.#deadline, this.#now + drainMs + graceMs + SETTLE_BOUND_MS)
  }

  /** `true` if a handler or a `cleanUp` is still pending, or user code holds a message that it can still settle. */
  get #hasOpenWork(): boolean {
    const { workload } = this.context
    return workload.hasHandlers || workload.hasCleanUps || workload.claims.some(({ isHeld }) => isHeld)
  }

  async #wait(phase: Phase | undefined): Promise<void> {
    const over = Promise.withResolvers<void>()
    this.#endWait = over.resolve
    this.#phase = phase
    this.#phaseBeganAt = this.#now
    if (phase) this.#arm(phase)
    await over.promise
    this.#timer?.stop()
    this.#endWait = undefined
    this.#phase = undefined
  }

  #arm(phase: Phase): void {
    const { clock } = this.context.queue
    const leftMs = this.#phaseBeganAt + this.#bounds[phase] - clock.now()
    this.#timer?.stop()
    if (leftMs <= 0) this.#endWait?.()
    else this.#timer = clock.after(leftMs, () => this.#endWait?.())
    if (phase === 'drainMs') this.context.workload.cooldowns.onDrain(clock.now() + leftMs, clock)
  }
}
