/**
 * Reads the items of one call of a split's function, as fast as the downstream operators take the parts.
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

/** Parts that never wait would keep the renewal of their lease from leaving the process. */
const MAX_BUSY_MS = 5

interface Outlet {
  readonly timer: LaneTimer | undefined
  readonly splitTurns: SplitTurns
  /** Returns a promise if the splitter must wait for room. */
  put(item: unknown): Promise<void> | undefined
}

/** The time limit runs only while the splitter waits for an item. */
export class Splitter {
  readonly items: ItemReader
  readonly parts: Parts
  readonly outlet: Outlet
  readonly limit: TimeLimit | undefined
  #isIdle = false
  /** Stays true if the iterator throws. Such an iterator has closed itself. */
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
      // A stream that is closed while it waits rejects.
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

  /** Fulfils with true after the last item. It awaits only what it must, because a promise costs as much as a part. */
  async #passAll(): Promise<boolean> {
    while (this.#isWanted) {
      this.outlet.timer?.enter('working')
      this.#isReading = true
      const reading = this.items.next()
      const { done, value } = isThenable(reading) ? await this.#timed(reading) : reading
      this.#isReading = false
      const item = !done && !this.items.isAsync && isThenable(value) ? await this.#timed(value) : value
      // The steps downstream run from here on, also while the splitter yields to the event loop.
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

  /** A wait for room is no work. Otherwise it would hide a part that user code has dropped, and count as a hang. */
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

  /** A stop must wait for the `finally` of a generator. So the work resumes in the tick of the abort. */
  #interrupt(): void {
    this.#resumeWork()
    // `run` awaits the same promise.
    this.#close().catch(() => {})
  }

  /** A generator runs its `finally` only if it has begun, and only then does the iterator of a stream listen for its errors. */
  #open(): void {
    if (this.items.close) new Promise((resolve) => resolve(this.items.next())).catch(() => {})
  }

  #close(): Promise<unknown> {
    this.#closing ??= Promise.resolve().then(this.items.close)
    return this.#closing
  }
}
