/**
 * Stores the state of each shared `rateLimit` for the memory backend. Workers reserve capacity through the driver's
 * `book()`, which calls this class. It applies the algorithm of `lifecycle/bookings.ts`. Each request also deletes the
 * state of a few limits that are no longer in use.
 */
import type { BookReply, BookRequest } from '../../contract/driver/bookings.ts'
import { type Booked, book, EXPIRED_PER_REQUEST, isRead } from '../lifecycle/bookings.ts'

export class MemoryBookings {
  readonly #all = new Map<string, Booked>()
  #sweep = this.#all.entries()

  book(name: string, now: number, request: BookRequest): BookReply {
    const stored = this.#all.get(name)
    const booked = book(stored && stored.expiresAt > now ? stored.state : undefined, now, request)
    if (!isRead(request)) this.#all.set(name, booked)
    for (let count = 0; count < EXPIRED_PER_REQUEST; count++) this.#sweepNext(now)
    return booked.reply
  }

  #sweepNext(now: number): void {
    const { done, value } = this.#sweep.next()
    if (done) this.#sweep = this.#all.entries()
    else if (value[1].expiresAt <= now) this.#all.delete(value[0])
  }
}
