/**
 * Stops the endless loop that `retry()` or `repeat()` would cause by resubscribing to a flow that is permanently
 * closed. `BaseFlow` ends each subscription to such a flow through this class.
 */
import type { Clock } from '../../../contract/runtime/clock.ts'
import type { Scope } from '../../source/scope.ts'
import type { ScopeOptions } from '../../source/scope-options.ts'
import { chainOf, type Link } from './links.ts'

/**
 * How often `retry` or `repeat` may resubscribe to a closed flow before the subscriber downstream of them is completed.
 */
const MAX_REPEATS = 3
/**
 * After this many subscriptions, a closed flow delays its completion by `SLOW_END_MS`. That slows down a loop that
 * cannot be stopped because a `share` hides its subscribers.
 */
const MAX_QUICK_ENDS = 100
const SLOW_END_MS = 1_000

/** Ends the subscriptions of one flow that is cancelled or closed for good. */
export class Refusals {
  #hasEmittedError = false
  #count = 0
  readonly #repeats = new WeakMap<Link, number>()
  readonly #failedSinks = new WeakSet<ScopeOptions>()

  /**
   * Returns the function that ends this subscription to the closed flow. The first subscription gets the error, which
   * stops a `repeat()`. A later subscription probably comes from `retry()`, which another error would trigger again, so
   * it completes instead. Each new sink still gets the error once.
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

  /**
   * Completes a subscription to the closed flow. A chain with both `retry()` and `repeat()` resubscribes after an error
   * and after a completion. So after a few rounds, this completes the first subscriber downstream of those operators
   * instead. That subscriber is recognised by being the same object in every round.
   */
  #complete(subscriber: Link, clock: Clock): void {
    const chain = chainOf(subscriber)
    for (const each of chain) this.#repeats.set(each, (this.#repeats.get(each) ?? 0) + 1)
    const last = chain.find((each) => (this.#repeats.get(each) ?? 0) > MAX_REPEATS) ?? subscriber
    this.#count += 1
    if (this.#count <= MAX_QUICK_ENDS) return last.complete()
    subscriber.add(clock.after(SLOW_END_MS, () => last.complete()).stop)
  }
}
