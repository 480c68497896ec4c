/** Ends a chain that subscribes again and again to a flow that is closed for good. */
import type { Clock } from '../../../contract/runtime/clock.ts'
import type { Scope, ScopeOptions } from '../../source/scope.ts'
import { chainOf, type Link } from './links.ts'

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
