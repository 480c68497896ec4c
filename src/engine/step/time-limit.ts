/**
 * Implements `timeoutMs` for one call of a handler or a stage. `Work` creates a `TimeLimit` for each call. The call
 * gets its own abort signals, so that a timeout does not abort a later call for the same message.
 */

import { cooldownMsOf } from '../../contract/errors/cooldown.ts'
import { HandlerTimeoutError, MessageCancelledError } from '../../contract/errors/errors.ts'
import { isolate } from '../../contract/runtime/background.ts'
import type { Timer } from '../../contract/runtime/clock.ts'
import { LazySignal } from '../async/lazy-signal.ts'
import type { RecentMap } from '../async/recent-map.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { Lease } from '../claim/lease.ts'
import { pathOf } from '../claim/place.ts'
import type { Deliveries, DeliveryHandle } from '../delivery/delivery.ts'

/**
 * Timeout timers must not keep the process alive after a shutdown. While the consumer runs, its other timers do that.
 */
const UNREF = { unref: true }

/**
 * The abort state of one delivery during one call. Its signal aborts at the timeout, or when the claim's signal aborts.
 */
export class CallAbortState {
  readonly held: HeldClaim
  readonly limit: TimeLimit
  #reason: unknown
  #lazySignal: LazySignal | undefined
  readonly #turn: number

  constructor(held: HeldClaim, limit: TimeLimit) {
    this.held = held
    this.limit = limit
    this.#turn = held.handlers.turn
  }

  failureOf(error: unknown): unknown {
    return cooldownMsOf(error) === undefined ? error : this.limit.failureOf(error)
  }

  get reason(): unknown {
    return this.#reason ?? this.held.abortReason
  }

  get lazySignal(): LazySignal {
    if (!this.#lazySignal) {
      this.#lazySignal = new LazySignal()
      if (this.#reason !== undefined) this.#lazySignal.abort(this.#reason)
      this.held.handlers.signalOf(this.#turn).onAbort((reason) => this.abort(reason))
    }
    return this.#lazySignal
  }

  abort(reason: unknown): void {
    this.#reason = this.reason ?? reason
    this.#lazySignal?.abort(this.#reason)
  }
}

/**
 * Enforces `timeoutMs` for one call of a user's function. At the timeout, the signals of the call's deliveries abort.
 * The function then has `graceMs` to end by itself.
 */
export class TimeLimit {
  readonly timeoutMs: number
  /** The messages that have already thrown a `RetryAfter` after their timeout in this operator. See `failureOf`. */
  readonly lateRefusals: RecentMap<string, true>
  /** Set when the timeout has fired. */
  error: HandlerTimeoutError | undefined
  isGraceOver = false
  /**
   * The `reject` functions of the promises that `bound` has returned. They are called when the grace period is over.
   */
  readonly #rejections: ((error: unknown) => void)[] = []
  readonly #runs: CallAbortState[] = []
  readonly #held: HeldClaim
  /**
   * The leases to keep renewing during the call. Only the leases are stored, and not the deliveries: the call's signal
   * keeps this object alive until the ack, and the payloads may be large.
   */
  readonly #leases: Lease[] = []
  #timer: Timer
  /**
   * The last `HandlerTimeoutError` that `failureOf` has created. With middleware, the same failure passes through
   * `bound` twice, and must be wrapped only once.
   */
  #thrown: HandlerTimeoutError | undefined
  #mayRefuseLate: boolean | undefined

  constructor(
    timeoutMs: number,
    { held }: DeliveryHandle<unknown>,
    /**
     * All deliveries of the batch. While a failed batch is retried in smaller groups, some of them are not in this
     * call, but their leases must be renewed too.
     */
    inLane: Deliveries,
    lateRefusals: RecentMap<string, true>,
  ) {
    this.timeoutMs = timeoutMs
    this.lateRefusals = lateRefusals
    this.#held = held
    for (const { root } of inLane) this.#leases.push(root.lease)
    this.#timer = this.#begin()
  }

  /** Returns a copy of the delivery whose signal also aborts at this call's timeout. */
  apply(delivery: DeliveryHandle<unknown>): DeliveryHandle<unknown> {
    const run = new CallAbortState(delivery.held, this)
    this.#runs.push(run)
    delivery.held.loseIfOverdue()
    return delivery.with(delivery.payload, { run })
  }

  /**
   * Settles as `run` does. If `run` fails after the timeout, rejects with the error that `failureOf` returns, usually a
   * `HandlerTimeoutError`. Also rejects with a `HandlerTimeoutError` if `run` outlasts the grace period.
   */
  bound<R>(run: R | PromiseLike<R>): Promise<R> {
    return new Promise((resolve, reject) => {
      Promise.resolve(run).then(resolve, (cause) => reject(this.failureOf(cause)))
      if (this.isGraceOver) reject(this.error)
      else this.#rejections.push(reject)
    })
  }

  /**
   * Returns the error with which the call fails. After the timeout, every error is wrapped in a `HandlerTimeoutError`,
   * and so costs an attempt. The exception is the first `RetryAfter` that a message throws after a timeout, because it
   * still says when the service accepts calls again. If later ones were exempt too, one hanging message could keep its
   * queue paused for ever.
   */
  failureOf(cause: unknown): unknown {
    if (this.error === undefined || cause === this.error || cause === this.#thrown) return cause
    if (cooldownMsOf(cause) !== undefined) {
      this.#mayRefuseLate ??= this.#noteLateRefusal()
      if (this.#mayRefuseLate) return cause
    }
    this.#thrown = new HandlerTimeoutError(this.timeoutMs, { cause })
    return this.#thrown
  }

  stop(): void {
    this.#timer.stop()
  }

  /** Stops the timer until `restart`, unless the timeout has already fired. */
  pause(): void {
    if (!this.error) this.#timer.stop()
  }

  /** After a `pause`, gives the function the whole time again. */
  restart(): void {
    if (!this.error) this.#timer = this.#begin()
  }

  /**
   * Records that the call has thrown a `RetryAfter` after its timeout. Returns whether that is the first time for every
   * message of the call. Messages are identified by `enqueuedAt` too, because a new message may reuse an id.
   */
  #noteLateRefusal(): boolean {
    const names = this.#runs.map(({ held }) => `${pathOf(held)}${held.claim.enqueuedAt}`)
    const isFirst = !names.some((name) => this.lateRefusals.has(name))
    for (const name of names) this.lateRefusals.set(name, true)
    return isFirst
  }

  #begin(): Timer {
    const { clock } = this.#held.queue
    const endsAt = clock.now() + this.timeoutMs
    for (const lease of this.#leases) lease.allowUntil(endsAt)
    return clock.after(this.timeoutMs, () => this.#onTime(), UNREF)
  }

  #onTime(): void {
    const { queue, options } = this.#held
    const error = new HandlerTimeoutError(this.timeoutMs)
    this.error = error
    this.#timer = queue.clock.after(options.graceMs, () => this.#endGrace(error), UNREF)
    for (const run of this.#runs) isolate(() => run.abort(error))
  }

  #endGrace(error: HandlerTimeoutError): void {
    this.isGraceOver = true
    const { options, abortReason, reporter, claim } = this.#held
    // Warn that the function has ignored its timeout, with two exceptions. If `graceMs` is 0, even a function that
    // obeys its signal could not end in time. And if a shutdown or a lost lease has aborted the message, that abort has
    // its own grace period.
    const isGivenUp = !abortReason || abortReason instanceof MessageCancelledError
    if (options.graceMs > 0 && isGivenUp) reporter.emit({ type: 'given-up', id: claim.id })
    for (const reject of this.#rejections) reject(error)
  }
}
