/**
 * Follows a chain of subscribers of RxJS, to find the sink at its end, and to end a chain that subscribes again and again.
 */
import { type Observer, Subscriber, type Subscription, type TeardownLogic } from 'rxjs'
import type { Clock } from '../../contract/clock.js'
import { isSubscriber } from '../async/subscriber.js'
import { Scope, type ScopeOptions } from '../consumer/scope.js'

export type Link = Subscriber<unknown>

/** The scope of the sink that is subscribing now. */
let subscribing: Scope | undefined
/** The output of a user's operator, by its input. */
const joined = new WeakMap<Link, Link>()

/** The last subscriber of a chain. It knows the scope of its sink. */
export class ScopedSubscriber<T> extends Subscriber<T> {
  constructor(
    readonly scope: Scope,
    observer: Observer<T>,
    /** Closes when the steps of Millrace downstream have left. That may be long after the last value. */
    readonly reading: Subscription,
  ) {
    super(observer)
  }

  /** RxJS forgets an input that has ended only if that input is of its own copy. */
  override add(input: TeardownLogic): void {
    super.add(input)
    if (!(input instanceof Subscriber) && isSubscriber(input)) input.add(() => this.remove(input))
  }
}

/** Returns a subscriber and those that its values reach. RxJS chains them by `destination`. */
export function chainOf(subscriber: Link): Link[] {
  const chain: Link[] = []
  for (let at: unknown = subscriber; isSubscriber(at); at = joined.get(at) ?? at['destination']) chain.push(at)
  return chain
}

/** Whether this subscriber ends in a plain observer that has a `complete`, as that of a user's operator has. */
export function observesCompletion(link: Link): boolean {
  return Boolean(Reflect.get(link['destination'] ?? {}, 'partialObserver')?.complete)
}

/** Chains two subscribers that only user code connects. */
export function join(input: Link, output: Link): void {
  joined.set(input, output)
}

/** Finds the scope of a chain's sink. Operators such as `share` break the chain, but they subscribe while the sink subscribes. */
export function scopeOf(chain: readonly Link[]): Scope {
  return chain.find((subscriber) => subscriber instanceof ScopedSubscriber)?.scope ?? subscribing ?? new Scope()
}

export function subscribeIn<R>(scope: Scope | undefined, subscribe: () => R): R {
  const outer = subscribing
  subscribing = scope
  try {
    return subscribe()
  } finally {
    subscribing = outer
  }
}

/** How often one chain may subscribe to a closed flow. */
const MAX_REPEATS = 3
/** After so many subscriptions a closed flow takes `SLOW_END_MS` to answer, for loops whose chain is broken by `share`. */
const MAX_QUICK_ENDS = 100
const SLOW_END_MS = 1_000

/** Ends the subscriptions of one flow that is cancelled or closed for good. */
export class Refusals {
  #hasEmittedError = false
  #count = 0
  readonly #repeats = new WeakMap<Link, number>()
  readonly #failedSinks = new WeakSet<ScopeOptions>()

  /**
   * Returns the function that ends this subscription. It emits the error, which ends `repeat()`. A later subscription may be that of
   * `retry()`, so it completes, unless it belongs to another sink.
   */
  endOf(subscriber: Link, { options }: Scope, clock: Clock): (error?: Error) => void {
    const isFirst = !this.#hasEmittedError || (options.isSink && !this.#failedSinks.has(options))
    return (error) => {
      if (!error || !isFirst) return this.#complete(subscriber, clock)
      this.#hasEmittedError = true
      this.#failedSinks.add(options)
      subscriber.error(error)
    }
  }

  /** Nothing ends `repeat()` and `retry()` together. Then this completes the first subscriber that stays the same in each round. */
  #complete(subscriber: Link, clock: Clock): void {
    const chain = chainOf(subscriber)
    for (const each of chain) this.#repeats.set(each, (this.#repeats.get(each) ?? 0) + 1)
    const last = chain.find((each) => (this.#repeats.get(each) ?? 0) > MAX_REPEATS) ?? subscriber
    this.#count += 1
    if (this.#count <= MAX_QUICK_ENDS) return last.complete()
    subscriber.add(clock.after(SLOW_END_MS, () => last.complete()).stop)
  }
}
