/**
 * Keeps the enqueues of one `Queue` object in order while they wait for capacity in a full queue (the `waitForRoom`
 * option).
 *
 * Enqueues with the same key run one at a time, because a later one could otherwise take capacity that frees up between
 * two polls of an earlier one. A key that has reached its own length limit does not block other keys. While the whole
 * queue is full, all enqueues wait in one line, so that only one of them polls the store.
 */
import type { Clock } from '../../contract/runtime/clock.ts'
import { cancelled, onAbort } from '../async/signals.ts'
import { isTransientRefusal, LONGEST_PAUSE_MS, pause, retryWhileFull } from './room.ts'

const WHOLE_QUEUE = Symbol('the whole queue')

type Key = string | undefined | typeof WHOLE_QUEUE

export class RoomWaits {
  readonly clock: Clock
  /** When an enqueue was last rejected because the queue or its key was full. */
  fullAt = Number.NEGATIVE_INFINITY
  /**
   * The pending enqueues of each key, with the running one first. Each entry is a function that lets its enqueue start,
   * provided that no earlier enqueue for its keys is pending.
   */
  readonly #calls = new Map<Key, Set<() => void>>()
  readonly #closed = new AbortController()
  /**
   * Until this time, the queue is assumed to be full, so new enqueues wait behind the earlier ones without trying
   * first. Otherwise new enqueues would take all capacity that frees up.
   */
  #fullUntil = Number.NEGATIVE_INFINITY

  constructor(clock: Clock) {
    this.clock = clock
  }

  /**
   * Retries `send` until the queue has capacity. `send` must reject once the signal has aborted, or the queue is
   * closed.
   */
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

  /** Retries `send` while the whole queue is full. Rejects if only the message's key is full. */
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

  /** Runs a task after the earlier tasks of all its keys have finished, or synchronously if there are none. */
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
