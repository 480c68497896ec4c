/**
 * A callback on a claim that can be removed again.
 *
 * A promise keeps its callbacks until it settles, and a closure keeps all variables that the closures beside it use. So a plain callback
 * for the end of a claim would keep the payload of each earlier step in memory until the ack.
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

  /** Returns a listener that calls both. Usually this one was removed, so a list would cost more. */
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

/** Calls back when all claims are over. Remove the listener when their deliveries continue. */
export function onceOver(claims: readonly HeldClaim[], callback: () => unknown): Listener {
  const listener = new Listener<void>(callback)
  const only = claims.length === 1 ? claims[0] : undefined
  const over: Promise<unknown> = only?.whenOver() ?? Promise.all(claims.map((held) => held.whenOver()))
  void over.then(() => listener.call())
  return listener
}
