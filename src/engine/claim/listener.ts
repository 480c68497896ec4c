/**
 * A callback that can be removed again. Operators use it to react when a claimed message is settled or lost, without
 * leaking memory.
 *
 * A plain `claim.whenOver().then(callback)` would leak. A promise keeps its callbacks until it settles, and a callback
 * keeps alive the variables of its enclosing function, such as a payload. So every intermediate payload of a pipeline
 * would stay in memory until the message is acked.
 */
import type { HeldClaim } from './held-claim.ts'
export class Listener<A = void> {
  #callback: ((value: A) => unknown) | undefined

  constructor(callback: (value: A) => unknown) {
    this.#callback = callback
  }

  call(value: A): void {
    this.#callback?.(value)
  }

  /**
   * Returns a listener that calls both this one and `next`. This listener has usually been removed already, and `next`
   * is then returned as it is, which is cheaper than keeping a list.
   */
  and(next: Listener<A>): Listener<A> {
    if (!this.#callback) return next
    return new Listener((value) => {
      this.call(value)
      next.call(value)
    })
  }

  remove(): void {
    this.#callback = undefined
  }
}

/**
 * Calls `callback` when all the claims are over. Call `remove()` on the returned listener when the deliveries move on
 * to the next operator, so that `callback` can be garbage-collected.
 */
export function onceOver(claims: readonly HeldClaim[], callback: () => unknown): Listener {
  const listener = new Listener<void>(callback)
  const only = claims.length === 1 ? claims[0] : undefined
  const over: Promise<unknown> = only?.whenOver() ?? Promise.all(claims.map((held) => held.whenOver()))
  void over.then(() => listener.call())
  return listener
}
