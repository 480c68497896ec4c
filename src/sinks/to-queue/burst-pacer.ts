/**
 * Sizes the calls with which `toQueue` stores parts in a bounded queue, unless it has `waitForRoom`.
 *
 * Say a file has 600 rows, and the target holds 100. Its worker keeps up with single rows, but one call with 500 rows would
 * overflow the queue. So such a call, a *burst*, takes only the rows that fit. When none fit, the writer waits for room: at
 * most as long as single calls would have taken, and never over 10 s. Then the rows go one by one.
 */

import type { NewMessage } from '../../contract/driver/driver.ts'
import { sleep } from '../../contract/runtime/clock.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import type { AnyQueue } from '../../engine/store/open-queue.ts'
import { BurstRoom } from './burst-room.ts'

/** A queue without workers delays its overflow by this time at most. */
const MAX_WAIT_MS = 10_000
const POLL_MS = 5

export class BurstPacer {
  readonly target: AnyQueue
  readonly #length = new BurstRoom()
  readonly #bytes = new BurstRoom()
  #savedCalls = 0
  #hasLackedRoom = false
  /** The duration of the last burst. Near the bound a burst is small, and takes about as long as a call with one part. */
  #callMs = 0

  constructor(target: AnyQueue) {
    this.target = target
  }

  /** How many of these messages the next call takes. 0: they go one by one. Never rejects. */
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
    // The read of the room has cost a call too.
    this.#savedCalls = Math.max(0, this.#savedCalls + size - 2)
  }

  /** The bursts of another worker may have filled the queue, so the first wait counts all its messages as saved calls. */
  #onLackOfRoom(rooms: readonly BurstRoom[], readMs: number): void {
    if (!this.#hasLackedRoom)
      this.#savedCalls = Math.max(this.#savedCalls, ...rooms.map(({ usedPlaces }) => usedPlaces))
    this.#hasLackedRoom = true
    this.#callMs ||= readMs
  }

  /** The queue overflows even at the slow pace, and its user has chosen to keep the newest messages. */
  #dropsAnyway(rooms: readonly BurstRoom[]): boolean {
    return rooms.some(({ isFull }) => isFull) && this.target.settings?.limits.whenFull === 'dropOldest'
  }

  /** One for each bound that the queue has. */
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
