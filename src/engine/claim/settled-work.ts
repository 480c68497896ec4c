/**
 * Decides when the work on a settled message ends. Such a message may never come again, so its work has other rules
 * than a claim. `docs/contributing/guarantees.md` states them:
 *
 *     an end ──▶ the work continues
 *     a cancel ──drainMs + graceMs──▶ the work is aborted, none begins, and a warning counts the dropped messages
 *
 * A cancel is a stop of the consumer, or the end of all subscriptions that have got the message. So `take` cancels
 * nothing: it unsubscribes from the source, but the handler's operator stays subscribed.
 *
 * Each consumer has one such owner, which outlives it, because an operator may pass an acked message on at any time.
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
  /** The subscription of the steps that read the consumer directly. */
  readonly reading = new Subscription()
  readonly buffers = new Set<AckedBuffer>()
  /** From the consumer's stop on, the claims with running work. Each entry ends the listener and the timer of its claim. */
  readonly #running = new Map<HeldClaim, Subscription>()
  /** The claims whose work has left its lane at the default `maxLeaseMs`. Only a cancel waits for that work. */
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

  /** A stop has cancelled all work of the consumer. */
  get isCancelled(): boolean {
    return this.#deadline.isSet
  }

  /** The deadline of a stop has passed. */
  get isOverdue(): boolean {
    return this.#hasAborted || (this.isCancelled && this.clock.now() >= this.#deadline.at)
  }

  /** No work runs, no operator may hold an acked message, and no warning is due. */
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

  /** Keeps work within reach of a cancel, although its lane takes the next call. Call the result when that work ends. */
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

  /** `hasEnded`: the whole pipeline has ended, and not only one round of a resubscription. */
  onDropped(count: number, hasEnded = (): boolean => true): void {
    const warning = warnOfDropped(this.reporter, count, () => this.isCancelled || hasEnded()).then(() => {
      if (this.#warning === warning) this.#warning = undefined
    })
    this.#warning = warning
  }

  /** Work or a buffer has come or gone. */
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

  /** Resolves when no work runs, and no operator is about to pass an acked message on. Only a cancel bounds that wait. */
  async whenIdle(): Promise<void> {
    while (this.#running.size > 0 || this.#awaitBuffers()) {
      this.#setAlarm()
      this.#changed ??= Promise.withResolvers<void>()
      await this.#changed.promise
    }
    if (this.isOverdue) this.#onDeadline()
    // Otherwise a `filter` would keep a listener for each round of a resubscription.
    if (!this.isCancelled) for (const buffer of [...this.buffers]) buffer.clear()
    await this.#warning
  }

  /** After an end the consumer waits for each buffer, only to stay within reach of a cancel. A cancel need not. */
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
    // An aborted handler would let its operator pass the next message on, so the count comes first.
    for (const buffer of [...this.buffers]) buffer.drop()
    for (const claim of [...this.#running.keys()]) this.#abort(claim)
    this.onChange()
  }

  /** A message that is still claimed must go back first, and a cut stream earns a late grace. So the stop gives such work up. */
  #abort(claim: HeldClaim): void {
    if (!claim.isHeld && !claim.hasCutStream) this.giveUp(claim)
  }
}
