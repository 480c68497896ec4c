/**
 * Decides how many parts (rows of a message that `flatMapPayload` has split) `toQueue` stores in each request. It
 * matters if the target queue has a `maxLength` or `maxBytes`, and the option `waitForRoom` is off. `PartWriter` asks
 * it before each request.
 *
 * For example, a file has 600 rows, and the target holds 100 messages. The target's worker could keep up with rows that
 * arrive one by one, but a single request with 500 rows would overflow the queue. So each request, called a *burst*,
 * takes only the rows that fit.
 *
 * When no row fits, the writer waits for capacity. The wait is limited to the time that earlier bursts have saved
 * compared with one request for each row, and to 10 s. After that, it sends the rows one by one.
 */

import type { NewMessage } from '../../contract/driver/driver.ts'
import { sleep } from '../../contract/runtime/clock.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import type { AnyQueue } from '../../engine/store/open-queue.ts'
import { BurstRoom } from './burst-room.ts'

/**
 * The longest time that `toQueue` waits for a full target queue to free up capacity. If the target has no workers, its
 * overflow is therefore delayed by at most this long.
 */
const MAX_WAIT_MS = 10_000
const POLL_MS = 5

export class BurstPacer {
  readonly target: AnyQueue
  readonly #length = new BurstRoom()
  readonly #bytes = new BurstRoom()
  #savedCalls = 0
  #hasLackedRoom = false
  /**
   * How long the last request to the target queue took. It serves as the estimate for a request with a single message,
   * because requests are small when the queue is nearly full.
   */
  #callMs = 0

  constructor(target: AnyQueue) {
    this.target = target
  }

  /**
   * Resolves to how many of these messages the next request should store, or to 0 if they should be sent one by one. It
   * may wait for capacity first. Never rejects.
   */
  async nextSize(messages: readonly NewMessage[], isWanted: () => boolean): Promise<number> {
    if (messages.length === 1 && this.#savedCalls === 0) return 0
    const { clock } = this.target
    for (;;) {
      const polledAt = clock.now()
      const rooms = await this.#readRooms(messages).catch(() => undefined)
      if (!rooms) return 0
      const size = Math.min(messages.length, ...rooms.map(({ burstSize }) => burstSize))
      if (size > 0) {
        this.#onBurst(rooms, size)
        return size
      }
      this.#onLackOfRoom(rooms, clock.now() - polledAt)
      if (this.#savedCalls * this.#callMs <= 0 || !isWanted()) return this.#dropsAnyway(rooms) ? messages.length : 0
      await sleep(clock, POLL_MS)
      const leftMs = Math.min(this.#savedCalls * this.#callMs, MAX_WAIT_MS) - (clock.now() - polledAt)
      this.#savedCalls = Math.max(0, leftMs / this.#callMs)
    }
  }

  async measure(storing: Promise<void>): Promise<void> {
    const sentAt = this.target.clock.now()
    await storing
    this.#callMs = this.target.clock.now() - sentAt
  }

  #onBurst(rooms: readonly BurstRoom[], size: number): void {
    for (const room of rooms) room.onSent(size)
    // Count the requests saved. Two requests, one to read the free capacity and one to store the rows, have replaced
    // `size` requests with one row each.
    this.#savedCalls = Math.max(0, this.#savedCalls + size - 2)
  }

  /**
   * Called when no row fits into the target queue. This writer may wait for only as long as its batching has saved,
   * which may be nothing if another worker's batches have filled the queue. So the first time, every message in the
   * queue counts as one saved request.
   */
  #onLackOfRoom(rooms: readonly BurstRoom[], readMs: number): void {
    if (!this.#hasLackedRoom)
      this.#savedCalls = Math.max(this.#savedCalls, ...rooms.map(({ usedPlaces }) => usedPlaces))
    this.#hasLackedRoom = true
    this.#callMs ||= readMs
  }

  /**
   * Whether the queue is full and has `whenFull: 'dropOldest'`. It would then overflow even if the rows were sent one
   * by one, so they may as well be sent together.
   */
  #dropsAnyway(rooms: readonly BurstRoom[]): boolean {
    return rooms.some(({ isFull }) => isFull) && this.target.settings?.limits.whenFull === 'dropOldest'
  }

  /**
   * Reads how full the target is, and returns the free capacity (a `BurstRoom`) under each limit that it has
   * (`maxLength`, `maxBytes`).
   */
  async #readRooms(messages: readonly NewMessage[]): Promise<BurstRoom[]> {
    const { target } = this
    await target.refreshSettings()
    const { maxLength = null, maxBytes = null } = target.settings?.limits ?? {}
    const rooms: BurstRoom[] = []
    if (maxLength !== null) {
      const { ready, delayed, claimed } = await target.call((driver) => driver.stats())
      this.#length.onRead(ready + delayed + claimed, maxLength, new Array(messages.length).fill(1))
      rooms.push(this.#length)
    }
    if (maxBytes !== null) {
      this.#bytes.onRead(await target.call((driver) => driver.usedBytes()), maxBytes, messages.map(sizeOf))
      rooms.push(this.#bytes)
    }
    return rooms
  }
}
