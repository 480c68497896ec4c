/**
 * Orders the enqueues of one queue object that wait for room.
 *
 * The calls of one key run one at a time, because a later call could find the room that an earlier one has just missed. A full key
 * blocks no other. While the whole queue is full, the keys take turns too, so one call polls however many wait.
 */
import type { Clock } from '../../contract/runtime/clock.ts'
import { cancelled, onAbort } from '../async/signals.ts'
import { isTransientRefusal, LONGEST_PAUSE_MS, pause, retryWhileFull } from './room.ts'

const WHOLE_QUEUE = Symbol('the whole queue')

type Key = string | undefined | typeof WHOLE_QUEUE

export class RoomWaits {
  readonly clock: Clock
  /** When a call has last found no room. */
  fullAt = Number.NEGATIVE_INFINITY
  /** The calls of each key, the running one first. Each is a function that starts the call if its turn has come. */
  readonly #calls = new Map<Key, Set<() => void>>()
  readonly #closed = new AbortController()
  /** Until then new calls take their turn before they try. Otherwise they would take all room from the waiting ones. */
  #fullUntil = Number.NEGATIVE_INFINITY

  constructor(clock: Clock) {
    this.clock = clock
  }

  /** Repeats `send` until it finds room. `send` must reject once the signal has aborted, or the queue is closed. */
  store<R>(keys: readonly Key[], signal: AbortSignal | undefined, send: () => Promise<R>): Promise<R> {
    const waitForKeys = (): Promise<R> =>
      retryWhileFull(
        () => this.#waitForQueue(signal, send),
        (ms) => this.#pause(ms, signal),
      )
    return this.#inTurn([...new Set(keys)], signal, waitForKeys)
  }

  close(): void {
    this.#closed.abort()
  }

  /** Waits out the bounds of the whole queue. Rejects if a key is full. */
  async #waitForQueue<R>(signal: AbortSignal | undefined, send: () => Promise<R>): Promise<R> {
    try {
      if (this.clock.now() >= this.#fullUntil) return await send()
    } catch (error) {
      if (!isTransientRefusal(error) || error.key !== undefined) throw error
    }
    return await this.#inTurn([WHOLE_QUEUE], signal, () =>
      retryWhileFull(send, (ms, refusal) => {
        if (refusal.key !== undefined) throw refusal
        this.#fullUntil = this.clock.now() + ms + LONGEST_PAUSE_MS
        return this.#pause(ms, signal)
      }),
    )
  }

  #pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
    this.fullAt = this.clock.now()
    return pause(this.clock, ms, signal, this.#closed.signal)
  }

  /** Runs a task when the earlier tasks of all its keys have ended, and in this tick if there are none. */
  async #inTurn<R>(keys: readonly Key[], signal: AbortSignal | undefined, task: () => Promise<R>): Promise<R> {
    const turn = Promise.withResolvers<void>()
    const isFirst = (): boolean => keys.every((key) => this.#firstOf(key) === call)
    const call = (): void => {
      if (isFirst()) turn.resolve()
    }
    for (const key of keys) this.#calls.getOrInsertComputed(key, () => new Set()).add(call)
    try {
      if (!isFirst()) await turn.promise.finally(onAbort(signal, () => turn.reject(cancelled(signal))))
      return await task()
    } finally {
      this.#leave(keys, call)
    }
  }

  #leave(keys: readonly Key[], call: () => void): void {
    for (const key of keys) {
      const calls = this.#calls.get(key)
      if (calls?.delete(call) && calls.size === 0) this.#calls.delete(key)
    }
    for (const next of new Set(keys.map((key) => this.#firstOf(key)))) next?.()
  }

  #firstOf(key: Key): (() => void) | undefined {
    return this.#calls.get(key)?.values().next().value
  }
}
