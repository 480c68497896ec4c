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
 * Limits the time of one run of a handler. When the time is up, the signals of its deliveries abort. Then the handler may take
 * `graceMs` to end by itself.
 */
export class TimeLimit {
  readonly timeoutMs: number
  /** The messages and parts that have already thrown a `RetryAfter` after a timeout in this step. See `failureOf`. */
  readonly lateRefusals: RecentMap<string, true>
  /** Set when the time was up. */
  error: HandlerTimeoutError | undefined
  isGraceOver = false
  /** Rejects each promise of `bound`. */
  readonly #rejections: ((error: unknown) => void)[] = []
  readonly #runs: CallAbortState[] = []
  readonly #held: HeldClaim
  /**
   * The leases to keep renewing during the call. A signal keeps this object alive until the ack, so it must not hold
   * the deliveries, whose payloads may be large.
   */
  readonly #leases: Lease[] = []
  #timer: Timer
  /**
   * The last error that `failureOf` created. With middleware, a failure passes `bound` twice, and must be wrapped only
   * once.
   */
  #thrown: HandlerTimeoutError | undefined
  #mayRefuseLate: boolean | undefined

  constructor(
    timeoutMs: number,
    { held }: DeliveryHandle<unknown>,
    /**
     * All deliveries in the lane. While a failed batch is searched, some of them are not in this call, but wait for it.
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

  /** Gives a delivery the signal of this run, which also aborts when the signal of the claim does. */
  apply(delivery: DeliveryHandle<unknown>): DeliveryHandle<unknown> {
    const run = new CallAbortState(delivery.held, this)
    this.#runs.push(run)
    delivery.held.loseIfOverdue()
    return delivery.with(delivery.payload, { run })
  }

  /** Settles as `run` does. Rejects with a `HandlerTimeoutError` if `run` fails after the time was up, or does not end. */
  bound<R>(run: R | PromiseLike<R>): Promise<R> {
    return new Promise((resolve, reject) => {
      Promise.resolve(run).then(resolve, (cause) => reject(this.failureOf(cause)))
      if (this.isGraceOver) reject(this.error)
      else this.#rejections.push(reject)
    })
  }

  /**
   * Returns the error with which the call fails. After the timeout, every error is wrapped in a `HandlerTimeoutError`.
   * A message's first late `RetryAfter` is an exception, because it still says when the service accepts calls again. If
   * later ones were exempt too, one hanging message could keep its queue in a cooldown for ever.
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
   * Records a `RetryAfter` that came after the timeout, and returns whether it is the first for every member. The key
   * includes `enqueuedAt`, because a new message may reuse an id.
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
    // Do not report the call as given up if `graceMs` is 0, because even a call that obeys its signal could not end in
    // time. A shutdown or a lost lease has its own grace period.
    const isGivenUp = !abortReason || abortReason instanceof MessageCancelledError
    if (options.graceMs > 0 && isGivenUp) reporter.emit({ type: 'given-up', id: claim.id })
    for (const reject of this.#rejections) reject(error)
  }
}
