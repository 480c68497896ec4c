/**
 * Tracks handlers and other user code that still run after their message was acked or otherwise settled, as under
 * `autoAck`, and decides when to abort that work. Such a message may never be redelivered, so its work has different
 * rules, which `docs/contributing/guarantees.md` states:
 *
 * - If the source simply ends, the work continues.
 * - If the consumer shuts down, or all RxJS subscriptions that have received the message are closed, the work has
 *   `drainMs + graceMs` to finish. Then it is aborted, no new work begins, and a warning counts the dropped messages.
 *
 * This file calls the second case a *cancel*. RxJS's `take` is not a cancel: it unsubscribes from the source, but the
 * handler's operator stays subscribed.
 *
 * Each consumer has one `SettledWork`, which outlives the consumer, because an operator may emit an acked message at
 * any time.
 */

import { Subscription } from 'rxjs'
import { Alarm, type Clock } from '../../contract/runtime/clock.ts'
import type { Reporter } from '../observe/reporter.ts'
import type { AckedBuffer } from './acked-buffer.ts'
import { type Bounds, CancelDeadline, type StopBounds } from './cancel-deadline.ts'
import { warnOfDropped } from './dropped.ts'
import type { HeldClaim } from './held-claim.ts'

export class SettledWork {
  readonly clock: Clock
  readonly reporter: Reporter
  readonly bounds: Bounds
  /**
   * Stays open while the Millrace operators that read this consumer directly, without an RxJS operator in between, are
   * subscribed.
   */
  readonly reading = new Subscription()
  readonly buffers = new Set<AckedBuffer>()
  /**
   * The claims whose work is running, tracked once the consumer has stopped. Unsubscribing an entry removes that
   * claim's listener and timer.
   */
  readonly #running = new Map<HeldClaim, Subscription>()
  /**
   * The claims whose handler is still running, but has lost its concurrency slot because it exceeded the default
   * `maxLeaseMs`. Only a shutdown or an unsubscribe waits for these handlers.
   */
  readonly #withoutLane = new Set<HeldClaim>()
  readonly #deadline: CancelDeadline
  readonly #alarm: Alarm
  #hasStopped = false
  #hasAborted = false
  #changed: PromiseWithResolvers<void> | undefined
  #warning: Promise<void> | undefined

  constructor(clock: Clock, reporter: Reporter, bounds: Bounds) {
    this.clock = clock
    this.reporter = reporter
    this.bounds = bounds
    this.#deadline = new CancelDeadline(clock, bounds)
    this.#alarm = new Alarm(clock, () => this.#onDeadline())
  }

  /** Whether a shutdown has cancelled all work of the consumer. */
  get isCancelled(): boolean {
    return this.#deadline.isSet
  }

  /** Whether the shutdown's deadline has passed. */
  get isOverdue(): boolean {
    return this.#hasAborted || (this.isCancelled && this.clock.now() >= this.#deadline.at)
  }

  /** Whether no work is running, no operator may be holding an acked message, and no warning is pending. */
  get isEmpty(): boolean {
    return this.#running.size + this.buffers.size === 0 && !this.#warning
  }

  /** Call it when the consumer stops, for whatever reason, with the claims on which user code works. */
  onStop(claims: readonly HeldClaim[]): void {
    this.#hasStopped = true
    for (const claim of claims) this.onBegan(claim)
    this.onChange()
  }

  /** Sets the deadline of all work. A second call can only bring it forward. */
  cancel(bounds: StopBounds): void {
    this.#deadline.set(bounds)
    this.onChange()
    if (this.isOverdue) this.#onDeadline()
  }

  onBegan(claim: HeldClaim): void {
    if (!this.#hasStopped || claim.handlers.abortReason || this.#running.has(claim)) return
    const watch = new Subscription()
    this.#running.set(claim, watch)
    if (this.#hasAborted) this.#abortAfter(0, claim, watch)
    else this.#cancelWhenUnsubscribed(claim, watch)
    this.onChange()
  }

  onEnded(claim: HeldClaim): void {
    if (!this.#hasStopped) return
    this.#running.get(claim)?.unsubscribe()
    this.#running.delete(claim)
    this.onChange()
  }

  /**
   * Keeps tracking a handler that has lost its concurrency slot, so that a shutdown or an unsubscribe can still abort
   * it. Call the returned function when the handler returns.
   */
  keepWithoutLane(claim: HeldClaim): () => void {
    this.#withoutLane.add(claim)
    this.onChange()
    return () => {
      this.#withoutLane.delete(claim)
      this.onEnded(claim)
    }
  }

  /** Stops waiting for the work on this claim, and aborts that work. */
  giveUp(claim: HeldClaim): void {
    claim.handlers.giveUp('closed')
    this.onEnded(claim)
  }

  /**
   * Warns that `count` messages were acked, but never reached their handler. `hasEnded` returns whether the whole
   * pipeline has ended, rather than one subscription that will be followed by another.
   */
  onDropped(count: number, hasEnded = (): boolean => true): void {
    const warning = warnOfDropped(this.reporter, count, () => this.isCancelled || hasEnded()).then(() => {
      if (this.#warning === warning) this.#warning = undefined
    })
    this.#warning = warning
  }

  /** Updates the deadline timer, and wakes `whenIdle`. Call it whenever work or a buffer is added or removed. */
  onChange(): void {
    if (!this.#hasStopped) return
    for (const claim of this.#withoutLane)
      if ((this.isCancelled || !this.#subscriptionOf(claim)) && this.#withoutLane.delete(claim)) this.onBegan(claim)

    // Without work, the timer must not keep the process alive.
    if (this.#running.size > 0) this.#setAlarm()
    else this.#alarm.stop()

    this.#changed?.resolve()
    this.#changed = undefined
  }

  /**
   * Resolves when no work is running, and no operator is about to emit an acked message. The wait has a time limit only
   * after a shutdown or an unsubscribe.
   */
  async whenIdle(): Promise<void> {
    while (this.#running.size > 0 || this.#awaitBuffers()) {
      this.#setAlarm()
      this.#changed ??= Promise.withResolvers<void>()
      await this.#changed.promise
    }
    if (this.isOverdue) this.#onDeadline()
    // Unregister the counters of buffered messages. Otherwise each resubscription would leave one more listener on an
    // RxJS operator such as `filter`.
    if (!this.isCancelled) for (const buffer of [...this.buffers]) buffer.clear()
    await this.#warning
  }

  /**
   * Returns whether to keep waiting for an RxJS operator to emit the acked messages that it holds. If the source has
   * ended without a shutdown, operators that may hold messages for long count too, so that a later shutdown can still
   * account for those messages.
   */
  #awaitBuffers(): boolean {
    return !this.isOverdue && [...this.buffers].some((each) => each.awaitMove(!this.isCancelled))
  }

  #setAlarm(): void {
    if (!this.#hasAborted) this.#alarm.setTo(this.#deadline.at)
  }

  #subscriptionOf(claim: HeldClaim): Subscription | undefined {
    return claim.openSubscription ?? (this.reading.closed ? undefined : this.reading)
  }

  #cancelWhenUnsubscribed(claim: HeldClaim, watch: Subscription): void {
    const subscription = this.#subscriptionOf(claim)
    if (!subscription) return this.#abortAfter(this.bounds.drainMs + this.bounds.graceMs, claim, watch)
    const onClosed = (): void => this.#cancelWhenUnsubscribed(claim, watch)
    subscription.add(onClosed)
    watch.add(() => subscription.remove(onClosed))
  }

  #abortAfter(ms: number, claim: HeldClaim, watch: Subscription): void {
    watch.add(this.clock.after(ms, () => this.#abort(claim)).stop)
  }

  #onDeadline(): void {
    this.#hasAborted = true
    // Count the buffered messages as dropped first, because aborting a handler makes its operator emit the next
    // message.
    for (const buffer of [...this.buffers]) buffer.drop()
    for (const claim of [...this.#running.keys()]) this.#abort(claim)
    this.onChange()
  }

  /**
   * Aborts the work on a settled claim. Two cases are left to the consumer's shutdown: a message that is still claimed
   * must be released first, and a handler that reads a stream which the shutdown has truncated gets an extra grace
   * period.
   */
  #abort(claim: HeldClaim): void {
    if (!claim.isHeld && !claim.hasCutStream) this.giveUp(claim)
  }
}
