/**
 * Bounds the bookings that one shared limit has in flight, whatever the number of its keys.
 *
 * A late answer is useless: its permit has ended, and its request has been sent again. So the bookings that the store cannot answer soon
 * wait here. A distant store needs many bookings at once, and a busy store few, so the bound follows the time of the answers.
 */

/** Many workers that start together must not flood a busy store. */
const FIRST_WIDTH = 4
/** A store that suddenly slows down must work off so many. With fewer, a distant store would allow fewer calls. */
const MAX_WIDTH = 256
/** An answer that takes so much longer than the quickest one has waited in the store. */
const SLOW_BY_MS = 250
/** A slower answer is slow even for a distant store, because a request is sent again after a second. */
const MAX_QUICK_MS = 800

/** May begin one booking before it returns. */
type Send = (hasWaited: boolean) => void

export class BookingLine {
  readonly #urgent = new Set<Send>()
  readonly #others = new Set<Send>()
  #width = FIRST_WIDTH
  #inFlight = 0
  #quickMs = MAX_QUICK_MS

  /** Calls `send` as soon as there is room. */
  enter(send: Send, isUrgent: boolean): void {
    if (this.#hasRoom) send(false)
    else if (isUrgent) this.#urgent.add(send)
    else this.#others.add(send)
  }

  onSent(): void {
    this.#inFlight += 1
  }

  /** A round of slow answers halves the bound. A round of quick ones doubles it, if bookings wait. */
  onAnswered(afterMs: number): void {
    this.#quickMs = Math.min(this.#quickMs, afterMs + SLOW_BY_MS)
    if (afterMs > this.#quickMs) this.#end(this.#width - 0.5)
    else this.#end(this.#width + Math.min(1, this.#urgent.size + this.#others.size))
  }

  onFailed(): void {
    this.#end(1)
  }

  get #hasRoom(): boolean {
    return this.#inFlight < this.#width
  }

  #end(width: number): void {
    this.#width = Math.max(1, Math.min(width, MAX_WIDTH))
    this.#inFlight -= 1
    for (const waiting of [this.#urgent, this.#others])
      for (const send of waiting) {
        if (!this.#hasRoom) return
        waiting.delete(send)
        send(true)
      }
  }
}
