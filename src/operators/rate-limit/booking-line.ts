/**
 * An adaptive semaphore that limits how many requests ("bookings") a `rateLimit` with a `backend` has in flight to that
 * backend's store, across all its keys. `booker.ts` waits here, and `limit-store.ts` reports the response times.
 *
 * Such a request asks for permission to start calls within a short period. A late response is useless, because that
 * period is over and the request has been sent again. So requests that the store could not answer soon wait here
 * instead. A distant store needs many concurrent requests and a busy store few, so the limit adapts to the response
 * time.
 */

/**
 * The initial limit on concurrent requests. It is low, so that many workers that start together do not flood a busy
 * store.
 */
const FIRST_WIDTH = 4
/**
 * The highest limit on concurrent requests. If the store suddenly slows down, it has this many to work off. A lower
 * value would cap the call rate with a distant store.
 */
const MAX_WIDTH = 256
/** A response that takes this much longer than the fastest one so far is assumed to have queued in the store. */
const SLOW_BY_MS = 250
/**
 * A response that takes longer than this always counts as slow, even for a distant store, because a request is resent
 * after one second.
 */
const MAX_QUICK_MS = 800

/** A callback that is called when a request may be sent. If it sends one, it must do so synchronously. */
type Send = (hasWaited: boolean) => void

export class BookingLine {
  readonly #urgent = new Set<Send>()
  readonly #others = new Set<Send>()
  #width = FIRST_WIDTH
  #inFlight = 0
  #quickMs = MAX_QUICK_MS

  /** Calls `send` as soon as the limit allows another request. Urgent callers go first. */
  enter(send: Send, isUrgent: boolean): void {
    if (this.#hasRoom) send(false)
    else if (isUrgent) this.#urgent.add(send)
    else this.#others.add(send)
  }

  onSent(): void {
    this.#inFlight += 1
  }

  /**
   * Adapts the limit to a response time. A slow response lowers it by 0.5, so a full round of slow responses halves it.
   * A fast response raises it by 1 if requests are waiting, so a full round doubles it.
   */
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
