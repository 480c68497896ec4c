/**
 * Connects flows with RxJS: a flow is an Observable, and any Observable can be read as a flow.
 */
import { Observable, type Observer, Subscriber, type Subscription } from 'rxjs'
import { CancelledError, ClosedError } from '../../contract/errors.js'
import type { Flow } from '../../contract/flow.js'
import { Channel } from '../async/channel.js'
import { type Clock, clockOf } from '../async/clock.js'
import { eachOf, type Reader, type Result } from '../async/reader.js'
import { deliveriesOf, show } from '../claims/delivery.js'
import { Scope } from '../consumer/scope.js'
import { FlowIterator } from './iterator.js'

/** The scope of the sink that is subscribing now. */
let subscribing: Scope | undefined

export abstract class BaseFlow<T> extends Observable<T> implements Flow<T> {
  /** The clock of everything in this flow: real time, or virtual time in a test. */
  abstract readonly clock: Clock
  /** A handler stands before this point, so failure policies come too late. */
  readonly isHandled: boolean = false
  /** A subscriber has received the error of a cancel or a close. */
  #hasEmittedEnd = false

  /** Subscribes directly to a `wrapped` Observable. A reader would delay its values, and a group of `groupBy` miss one. */
  constructor(wrapped?: Observable<T>) {
    super((subscriber) => (wrapped ? wrapped.subscribe(subscriber) : this.#push(subscriber)))
  }

  /** Throws when the flow cannot be read any more. */
  abstract read(scope: Scope): Reader<T>

  [Symbol.asyncIterator](): AsyncIterator<T, undefined> {
    return new FlowIterator((scope) => this.read(scope))
  }

  /**
   * An operator of RxJS subscribes with a `Subscriber`, and belongs to the sink at its end. User code subscribes with
   * functions, and is a sink of its own.
   */
  override subscribe(observer?: Partial<Observer<T>> | ((value: T) => void) | null): Subscription {
    return observer instanceof Subscriber
      ? super.subscribe(observer)
      : subscribeIn(undefined, () => super.subscribe(observer as Partial<Observer<T>>))
  }

  #push(subscriber: Subscriber<T>): void {
    let reader: Reader<T>
    try {
      // An operator of RxJS may count on the order, whatever comes behind it.
      reader = this.read(scopeOf(subscriber).feeding(1))
    } catch (error) {
      return this.#endWith(subscriber, error)
    }
    subscriber.add(() => void reader.return())
    const push = (value: T) => {
      const shown = show(value)
      if (shown) subscriber.next(shown.value)
    }
    eachOf(reader, push).then(
      () => subscriber.complete(),
      (error) => this.#endWith(subscriber, error),
    )
  }

  /** Emits the error of a cancel or a close once. Later subscriptions complete. Otherwise `retry()` would subscribe for ever. */
  #endWith(subscriber: Subscriber<T>, error: unknown): void {
    const isEnd = error instanceof CancelledError || error instanceof ClosedError
    if (isEnd && this.#hasEmittedEnd) return subscriber.complete()
    this.#hasEmittedEnd ||= isEnd
    subscriber.error(error)
  }
}

/** A flow that is defined by its reader. */
export class DerivedFlow<T> extends BaseFlow<T> {
  constructor(
    readonly clock: Clock,
    readonly read: (scope: Scope) => Reader<T>,
    override readonly isHandled = false,
    wrapped?: Observable<T>,
  ) {
    super(wrapped)
  }
}

/** Makes a flow of any Observable. The values that it pushes wait until a reader requests them. */
export function asFlow<T>(observable: Observable<T>, clock: Clock = clockOf(undefined)): BaseFlow<T> {
  if (observable instanceof BaseFlow) return observable
  return new DerivedFlow(clock, (scope) => new PushedReader(observable, scope), false, observable)
}

class PushedReader<T> implements Reader<T> {
  readonly #values = new Channel<T>()
  #subscription: Subscription | undefined

  constructor(
    readonly observable: Observable<T>,
    readonly scope: Scope,
  ) {}

  next(): Promise<Result<T>> {
    this.#subscription ??= this.#subscribe()
    return this.#values.next()
  }

  async return(): Promise<void> {
    this.#subscription?.unsubscribe()
    this.#values.end()
  }

  #subscribe(): Subscription {
    const subscriber = new ScopedSubscriber<T>(this.scope, {
      next: (value) => {
        if (deliveriesOf(value).length === 0) this.scope.expectSettlement()
        this.#values.push(value)
      },
      error: (error) => this.#values.end({ error }),
      complete: () => this.#values.end(),
    })
    return subscribeIn(this.scope, () => this.observable.subscribe(subscriber))
  }
}

/** The last subscriber of a chain. It knows the scope of its sink. */
class ScopedSubscriber<T> extends Subscriber<T> {
  constructor(
    readonly scope: Scope,
    observer: Observer<T>,
  ) {
    super(observer)
  }
}

/**
 * Finds the scope of the sink that a subscriber's values reach. RxJS chains its subscribers by `destination`. Operators such as
 * `share` break the chain, but they subscribe while the sink subscribes.
 */
function scopeOf(subscriber: Subscriber<unknown>): Scope {
  for (let at: unknown = subscriber; at instanceof Subscriber; at = at['destination'])
    if (at instanceof ScopedSubscriber) return at.scope
  return subscribing ?? new Scope()
}

function subscribeIn(scope: Scope | undefined, subscribe: () => Subscription): Subscription {
  const outer = subscribing
  subscribing = scope
  try {
    return subscribe()
  } finally {
    subscribing = outer
  }
}
