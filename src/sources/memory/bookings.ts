/**
 * Stores the state of shared rate limits for the memory backend. Its driver's `book` method calls this class, which
 * applies the algorithm of `lifecycle/bookings.ts`. Each request also deletes a few expired records.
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
