/**
 * Follows a chain of subscribers of RxJS, to find the sink at its end, and to end a chain that subscribes again and again.
 */
import { type Observer, Subscriber, type Subscription } from 'rxjs'
import type { Clock } from '../../contract/clock.js'
import { Scope } from '../consumer/scope.js'

/** The scope of the sink that is subscribing now. */
let subscribing: Scope | undefined

/** The last subscriber of a chain. It knows the scope of its sink. */
export class ScopedSubscriber<T> extends Subscriber<T> {
  constructor(
    readonly scope: Scope,
    observer: Observer<T>,
  ) {
    super(observer)
  }
}

/** Returns a subscriber and those that its values reach. RxJS chains them by `destination`. */
export function chainOf(subscriber: Subscriber<unknown>): Subscriber<unknown>[] {
  const chain: Subscriber<unknown>[] = []
  for (let at: unknown = subscriber; at instanceof Subscriber; at = at['destination']) chain.push(at)
  return chain
}

/** Finds the scope of a chain's sink. Operators such as `share` break the chain, but they subscribe while the sink subscribes. */
export function scopeOf(chain: readonly Subscriber<unknown>[]): Scope {
  return chain.find((subscriber) => subscriber instanceof ScopedSubscriber)?.scope ?? subscribing ?? new Scope()
}

export function subscribeIn(scope: Scope | undefined, subscribe: () => Subscription): Subscription {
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
  readonly #repeats = new WeakMap<Subscriber<unknown>, number>()

  /**
   * Emits the error once, which ends `repeat()`. Then it completes, which ends `retry()`. Nothing ends the two together, so then
   * it completes the subscriber behind them, which is the first that stays the same in each round.
   */
  end(subscriber: Subscriber<unknown>, clock: Clock, error?: Error): void {
    if (error && !this.#hasEmittedError) {
      this.#hasEmittedError = true
      return subscriber.error(error)
    }
    const chain = chainOf(subscriber)
    for (const each of chain) this.#repeats.set(each, (this.#repeats.get(each) ?? 0) + 1)
    const last = chain.find((each) => (this.#repeats.get(each) ?? 0) > MAX_REPEATS) ?? subscriber
    this.#count += 1
    if (this.#count <= MAX_QUICK_ENDS) return last.complete()
    subscriber.add(clock.after(SLOW_END_MS, () => last.complete()).stop)
  }
}
