/**
 * Sizes the calls with which `toQueue` stores parts in a bounded queue, unless it has `waitForRoom`.
 *
 * Calls with many parts outrun any worker, and would overflow a queue whose workers keep up with one part for each call. So these bursts
 * only fill the free room. The time that they have saved is then spent on waiting for more room. After that, parts go one by one.
 */
import { sizeOf } from '../contract/ceilings.js'
import { sleep } from '../contract/clock.js'
import type { NewMessage } from '../contract/driver.js'
import type { AnyQueue } from '../engine/claims/context.js'

/** A burst takes this share of the free room, because other workers see the same room. */
const ROOM_SHARE = 1 / 8
/** A queue without workers delays its overflow by so long at most. */
const MAX_WAIT_MS = 10_000
const POLL_MS = 5

/** Counts parts. Under `maxBytes`, each is as large as the largest that waits. */
interface Room {
  readonly used: number
  readonly free: number
}

export class BurstPacer {
  #savedCalls = 0
  #hasLackedRoom = false
  /** The duration of the last burst. Near the bound a burst is small, and takes about as long as a call with one part. */
  #callMs = 0

  constructor(readonly target: AnyQueue) {}

  /** How many of these messages the next call takes. 0: they go one by one. Never rejects. */
  async nextSize(messages: readonly NewMessage[], isWanted: () => boolean): Promise<number> {
    if (messages.length === 1 && this.#savedCalls === 0) return 0
    const { clock } = this.target
    for (;;) {
      const polledAt = clock.now()
      const room = await this.#readRoom(messages).catch(() => undefined)
      if (!room) return 0
      const size = Math.min(messages.length, Math.floor(ROOM_SHARE * room.free))
      if (size >= Math.min(2, messages.length)) {
        // The read of the room has cost a call too.
        this.#savedCalls = Math.max(0, this.#savedCalls + size - 2)
        return size
      }
      this.#onLackOfRoom(room, clock.now() - polledAt)
      if (this.#savedCalls * this.#callMs <= 0 || !isWanted()) return this.#dropsAnyway(room) ? messages.length : 0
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

  /** The bursts of another worker may have filled the queue, so the first wait counts all its messages as saved calls. */
  #onLackOfRoom({ used }: Room, readMs: number): void {
    if (!this.#hasLackedRoom) this.#savedCalls = Math.max(this.#savedCalls, used)
    this.#hasLackedRoom = true
    this.#callMs ||= readMs
  }

  /** The queue overflows even at the slow pace, and its user has chosen to keep the newest messages. */
  #dropsAnyway({ free }: Room): boolean {
    return free < 1 && this.target.settings?.limits.whenFull === 'dropOldest'
  }

  async #readRoom(messages: readonly NewMessage[]): Promise<Room> {
    const { target } = this
    await target.refreshSettings()
    const { maxLength = null, maxBytes = null } = target.settings?.limits ?? {}
    let room = { used: 0, free: Number.POSITIVE_INFINITY }
    if (maxLength !== null) {
      const { ready, delayed, claimed } = await target.call((driver) => driver.stats())
      const used = ready + delayed + claimed
      room = { used, free: maxLength - used }
    }
    if (maxBytes === null) return room
    const usedBytes = await target.call((driver) => driver.usedBytes())
    const partBytes = Math.max(1, ...messages.map(sizeOf))
    const free = (maxBytes - usedBytes) / partBytes
    return free < room.free ? { used: usedBytes / partBytes, free } : room
  }
}
