/**
 * A removable callback, which steps use to react to the end of a claim without leaking memory.
 *
 * A promise keeps its callbacks until it settles, and a closure keeps alive all variables that it shares with
 * neighbouring closures. So a plain `then` on the end of a claim would keep each earlier step's payload in memory until
 * the ack.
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
   * Returns a listener that calls both this one and `next`. That is cheaper than a list, because this one is usually
   * already removed.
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
 * Calls `callback` when all the claims are over. Remove the returned listener when their deliveries move on to the next
 * step.
 */
export function onceOver(claims: readonly HeldClaim[], callback: () => unknown): Listener {
  const listener = new Listener<void>(callback)
  const only = claims.length === 1 ? claims[0] : undefined
  const over: Promise<unknown> = only?.whenOver() ?? Promise.all(claims.map((held) => held.whenOver()))
  void over.then(() => listener.call())
  return listener
}
