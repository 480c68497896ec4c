/**
 * Iterates over the items, such as rows, that the user's function of `flatMapPayload` or `mapParts` has returned.
 * `split.ts` emits each item downstream. The iteration runs only as fast as the downstream operators take the items,
 * and the iterator is closed when no more are wanted, for example after a failure.
 */
import type { Clock } from '../../contract/runtime/clock.ts'
import { isThenable } from '../async/thenable.ts'
import type { TimeToLive } from '../claim/time-to-live.ts'
import type { DeliveryHandle } from '../delivery/delivery.ts'
import type { LaneTimer } from '../observe/meter.ts'
import type { SplitTurns } from '../source/split-turns.ts'
import type { TimeLimit } from '../step/time-limit.ts'
import type { ItemReader } from './items.ts'
import type { Parts } from './parts.ts'

/**
 * The iteration yields to the event loop after this long. Otherwise rows that are processed without any I/O would keep
 * lease renewals from being sent.
 */
const MAX_BUSY_MS = 5

interface Outlet {
  readonly timer: LaneTimer | undefined
  readonly splitTurns: SplitTurns
  /** Emits an item downstream. Returns a promise if the iteration must wait until a downstream operator takes it. */
  put(item: unknown): Promise<void> | undefined
}

/**
 * Iterates over the items that the user's function has returned for one message. `timeoutMs` applies to each wait for
 * the next item, and not to the time that downstream operators take.
 */
export class Splitter {
  readonly items: ItemReader
  readonly parts: Parts
  readonly outlet: Outlet
  readonly limit: TimeLimit | undefined
  #isIdle = false
  /**
   * `true` while `next()` is pending. It stays `true` if the iterator throws, which means that the iterator has closed
   * itself.
   */
  #isReading = false
  #closing: Promise<unknown> | undefined
  #yieldedAt: number
  #timeToLive: TimeToLive | undefined

  constructor(items: ItemReader, parts: Parts, outlet: Outlet, limit: TimeLimit | undefined) {
    this.items = items
    this.parts = parts
    this.outlet = outlet
    this.limit = limit
    this.#yieldedAt = this.#clock.now()
  }

  async run(delivery: DeliveryHandle<unknown>): Promise<void> {
    const interrupt = (): void => this.#interrupt()
    this.#timeToLive = delivery.root.timeToLive
    this.limit?.pause()
    if (!this.#isWanted) this.#open()
    if (this.items.close) {
      delivery.runSignal.addEventListener('abort', interrupt)
      this.parts.onHalt = interrupt
    }
    try {
      if (await this.#passAll()) return
    } catch (error) {
      // Ignore the error if the iterator was closed on purpose, because a stream rejects its pending read then.
      if (this.#closing === undefined) {
        if (!this.#isReading) await this.#close().catch(() => {})
        throw error
      }
    } finally {
      this.parts.onHalt = undefined
      if (this.items.close) delivery.runSignal.removeEventListener('abort', interrupt)
    }
    await this.#timed(this.#close())
  }

  get #clock(): Clock {
    return this.parts.splitting.queue.clock
  }

  get #isWanted(): boolean {
    return !this.parts.isDecided && !this.limit?.error
  }

  /**
   * Emits all items. Resolves with `true` after the last one, and `false` if it stops early. It avoids needless
   * `await`s, because one promise costs as much as all other engine work on an item.
   */
  async #passAll(): Promise<boolean> {
    while (this.#isWanted) {
      this.outlet.timer?.enter('working')
      this.#isReading = true
      const reading = this.items.next()
      const { done, value } = isThenable(reading) ? await this.#timed(reading) : reading
      this.#isReading = false
      const item = !done && !this.items.isAsync && isThenable(value) ? await this.#timed(value) : value
      // For the performance report: from here on, the time belongs to the downstream operators, even while this loop
      // yields to the event loop.
      this.outlet.timer?.enter('heldUp')
      if (done) return this.#closing === undefined
      if (!this.#isWanted) break
      const waiting = this.outlet.put(item)
      if (waiting !== undefined) await this.#idle(waiting)
      if (this.#clock.now() - this.#yieldedAt <= MAX_BUSY_MS || !this.#isWanted) continue
      await this.outlet.splitTurns.yieldToEventLoop(this.#clock)
      this.#yieldedAt = this.#clock.now()
    }
    return false
  }

  #timed<V>(promise: PromiseLike<V>): PromiseLike<V> {
    const { limit } = this
    if (!limit) return promise
    limit.restart()
    return Promise.resolve(promise).finally(() => limit.pause())
  }

  /**
   * Waits until downstream takes an item, without counting that time as running user code. Otherwise a long wait would
   * look like a hanging function, and would suppress the warning about a row that user code has failed to ack.
   */
  async #idle(waiting: Promise<void>): Promise<void> {
    this.#isIdle = true
    this.parts.splitting.endWork()
    this.#timeToLive?.endWork(this.parts.splitting)
    await waiting
    this.#timeToLive?.beginWork(this.parts.splitting)
    this.#resumeWork()
  }

  #resumeWork(): void {
    if (this.#isIdle) this.parts.splitting.beginWork()
    this.#isIdle = false
  }

  /**
   * Closes the user's iterator after an abort. It first marks the message as running user code again, in the same tick,
   * so that a shutdown waits for a generator's `finally` block.
   */
  #interrupt(): void {
    this.#resumeWork()
    // The error is not lost, because `run` awaits the same promise.
    this.#close().catch(() => {})
  }

  /**
   * Starts an iterator that is about to be closed unread. A generator runs its `finally` only if it has started, and a
   * stream's iterator listens for errors only then.
   */
  #open(): void {
    if (this.items.close) new Promise((resolve) => resolve(this.items.next())).catch(() => {})
  }

  #close(): Promise<unknown> {
    this.#closing ??= Promise.resolve().then(this.items.close)
    return this.#closing
  }
}
