/**
 * Lets Millrace pull values from an Observable, as from an async iterator. The values that the Observable pushes are
 * buffered until a handler or a loop calls `next()`. `asFlow` creates this reader.
 *
 * The reader also exposes its number of pending `next()` calls, through the interface `Outlet`. Queue sources upstream
 * of the Observable read that number, so that they claim only as many messages as are requested.
 */

import { isObservable, Subscriber, Subscription } from 'rxjs'
import { Channel } from '../../async/channel.ts'
import type { Reader, Result } from '../../async/reader.ts'
import { deliveriesOf, refuseOtherCopy } from '../../delivery/stream-values.ts'
import type { Outlet } from '../../source/border.ts'
import { releaseNewestFirst } from '../../source/inbox.ts'
import type { Scope } from '../../source/scope.ts'
import type { Box } from './box.ts'
import { beginOffers } from './offer.ts'
import { warnIfTooLate } from './offers.ts'
import { unsubscribeIn } from './strays.ts'
import { openSection } from './subscribing.ts'
import { Unread } from './unread.ts'

export class PushedReader<T> implements Reader<T> {
  readonly scope: Scope
  readonly subscribe: (subscriber: Subscriber<T>) => Subscription
  readonly #reading = new Subscription()
  readonly #values = new Channel<T>()
  readonly #unread = new Unread()
  #mayPause = true
  readonly #watchers = new Set<() => void>()
  #box: Box | undefined

  constructor(scope: Scope, subscribe: (subscriber: Subscriber<T>) => Subscription) {
    this.scope = scope
    this.subscribe = subscribe
    scope.inputs?.push(this)
  }

  /** `false` once the downstream handler or loop has stopped reading. */
  get isOpen(): boolean {
    return !this.#reading.closed
  }

  /**
   * The number of pending `next()` calls. It is 1 if a loop is busy only with values that are not messages or results,
   * such as the ticks of a merged timer. Otherwise those values would keep the source from ever claiming.
   */
  get demand(): number {
    return this.#values.demand || (this.#unread.size > 0 && !this.hasValues ? 1 : 0)
  }

  /** `true` if deliveries or a handler's results are buffered, and not read yet. */
  get hasValues(): boolean {
    return this.#unread.hasResults
  }

  /**
   * Whether an upstream handler must pause, because too many of its results are unread. `lanes` is that handler's
   * concurrency.
   */
  isBehind(lanes: number): boolean {
    return this.#unread.isBehind(lanes) && this.#mayPause && this.isOpen
  }

  get hasLanes(): boolean {
    return this.scope.demand.lanes !== undefined
  }

  /** Calls `onChange` when a reader requests a value or leaves, until the returned function is called. */
  watch(onChange: () => void): () => void {
    this.#watchers.add(onChange)
    return () => this.#watchers.delete(onChange)
  }

  next(): Promise<Result<T>> {
    const hadValues = this.#values.hasValues
    const result = this.#values.next()
    if (hadValues) void result.then(({ value }) => this.#onRead(value))
    this.subscribeNow()
    this.#notify()
    return result
  }

  subscribeNow(): void {
    if (!this.#box) this.#subscribe(this, (value) => this.#buffer(value))
  }

  /**
   * Pushes each value straight to `observer`, without a buffer. This reader then has no demand of its own, so upstream
   * sources follow the demand of the next handler or loop downstream.
   */
  async each(observer: (value: T) => void): Promise<void> {
    const end = this.#values.next()
    this.#subscribe(this.scope.border.outlet, observer)
    await end
  }

  async return(): Promise<void> {
    this.#reading.unsubscribe()
    unsubscribeIn(this.scope, () => this.#box?.output.unsubscribe(), this.scope.wasStopped)
    // Nothing will read the buffered deliveries now. Release them, or the consumer's shutdown would wait for them in
    // vain.
    releaseNewestFirst(this.#values.values.flatMap(deliveriesOf).map(({ held }) => held))
    this.#values.end()
    this.#notify()
  }

  #buffer(value: T): void {
    const isRequested = this.#values.demand > 0
    const isResult = this.hasLanes || this.#box?.section.passing?.isResult
    this.#unread.add(deliveriesOf(value).length > 0 ? 'delivery' : isResult ? 'result' : 'other')
    this.#values.push(value)
    if (isRequested) this.#onRead(value)
    // An Observable, such as a group of `groupBy`, is waiting in the buffer, so never pause the upstream handler again.
    // The loop may be waiting for an earlier group to complete, which needs more results from that handler.
    else if (isObservable(value)) this.#mayPause = false
  }

  #onRead(value: unknown): void {
    const deliveries = deliveriesOf(value)
    this.#unread.onRead()
    if (deliveries.length === 0 && this.hasLanes) this.#box?.acked?.takeOne()
    beginOffers(value, deliveries)
    this.#notify()
  }

  #notify(): void {
    for (const onChange of this.#watchers) onChange()
  }

  #subscribe(outlet: Outlet | undefined, next: (value: T) => void): void {
    if (!this.isOpen) return
    const { scope } = this
    const exit: Subscriber<T> = new Subscriber<T>({
      next: (value: T) => {
        const deliveries = deliveriesOf(value)
        // Reject `autoAck` if the next operator, such as `mapPayload`, needs its messages unacked. The source checks
        // that too, but cannot see an operator that starts later, for example inside a group of `groupBy`.
        const error = refuseOtherCopy(value) ?? scope.refuseAutoAck(deliveries[0]?.held.options)
        if (error) return exit.error(error)
        if (deliveries.length === 0 && this.#box?.section.passing?.isResult) scope.expectSettlement()
        warnIfTooLate(deliveries)
        for (const { held } of deliveries) held.onPassedBack(this.#reading)
        next(value)
      },
      error: (error: unknown) => this.#values.end({ error }),
      complete: () => this.#values.end(),
    })
    const buffersForLanes = outlet === this && this.hasLanes
    this.#box = openSection(scope, exit, { outlet, reading: this.#reading, buffersForLanes })
    this.subscribe(exit)
  }
}
