/**
 * Keeps a driver on its queue's list of waiters for as long as one of its consumers waits. `lua/store/waiters.lua` has the list.
 */
import { randomInt } from 'node:crypto'
import { filter, merge, type Observable, tap } from 'rxjs'
import type { Hint } from '../../contract/driver.js'
import { IN_CLUSTER, NOT_LISTENING, WAITER_NAME_SIZE } from './calls/protocol.js'
import type { WaiterArgs } from './calls/requests.js'
import type { RedisHints } from './connection/hints.js'

export class Waiter {
  readonly #name: string
  /** `'new'` lasts from a subscription to its first claim. An access list may have `'refused'` the waiter's own channel. */
  #state: 'deaf' | 'new' | 'listening' | 'refused' = 'deaf'
  #subscribers = 0
  /** The consumers whose last claim is on its way, or was not granted in full. The signal of a consumer aborts at its stop. */
  readonly #waiting = new Set<AbortSignal>()
  readonly #watched = new WeakSet<AbortSignal>()

  constructor(
    isInCluster: boolean,
    readonly leave: (name: string) => void,
  ) {
    const lowest = 10 ** (WAITER_NAME_SIZE - 1)
    this.#name = `${lowest * (isInCluster ? Number(IN_CLUSTER) : 1) + randomInt(lowest)}`
  }

  /** The hints of the queue's channel and of the waiter's own. The second subscription reports `up` and `down` for both. */
  listen(hints: RedisHints, channel: string): Observable<Hint> {
    const shared = hints.of(channel).pipe(filter(({ kind }) => kind !== 'up' && kind !== 'down'))
    const own = hints.of(`${channel}:${this.#name}`, () => {
      this.#state = 'refused'
    })
    return merge(shared, own).pipe(
      tap({
        subscribe: () => {
          this.#subscribers += 1
        },
        next: ({ kind }) => {
          if (kind === 'up' && this.#state === 'deaf') this.#state = 'new'
          if (kind === 'down') this.#state = 'deaf'
        },
        finalize: () => {
          this.#subscribers -= 1
          if (this.#subscribers === 0) this.#state = 'deaf'
        },
      }),
    )
  }

  /** Returns the arguments of the claim. A deaf driver needs no hint, because its consumers claim again at `up`. */
  beginClaim(consumer: AbortSignal | undefined): WaiterArgs {
    const state = this.#state
    if (!consumer || state === 'refused') return []
    if (state === 'deaf' || consumer.aborted) return [NOT_LISTENING]
    if (!this.#watched.has(consumer)) this.#watch(consumer)
    this.#waiting.add(consumer)
    this.#state = 'listening'
    return state === 'new' ? [this.#name, 'new'] : [this.#name]
  }

  endClaim(consumer: AbortSignal | undefined, isFull: boolean): void {
    if (consumer && isFull) this.#waiting.delete(consumer)
  }

  /** The last consumer takes the driver off the list. The server then wakes the next waiter, if it has woken this one in vain. */
  stopWaiting(consumer: AbortSignal): void {
    if (this.#waiting.delete(consumer) && this.#waiting.size === 0) this.leave(this.#name)
  }

  #watch(consumer: AbortSignal): void {
    this.#watched.add(consumer)
    consumer.addEventListener('abort', () => this.stopWaiting(consumer), { once: true })
  }
}
