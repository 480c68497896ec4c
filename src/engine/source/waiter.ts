/**
 * Lets a consumer's claim loop sleep until it has a reason to claim again: the store notifies it of a new message (a
 * "hint"), a poll timer fires, or a downstream operator has capacity again.
 *
 * A hint wakes only one consumer of a queue. So a loop that was woken but does not claim must wake another consumer, or
 * the new message would be left waiting.
 */
import type { Clock, Timer } from '../../contract/runtime/clock.ts'
import type { AnyQueue } from '../store/open-queue.ts'

export class Waiter {
  readonly queue: AnyQueue
  #resumed: PromiseWithResolvers<void> | undefined
  #hasUnusedHint = false
  #timer: Timer | undefined

  constructor(queue: AnyQueue) {
    this.queue = queue
  }

  get clock(): Clock {
    return this.queue.clock
  }

  /** Wakes the loop because messages may be ready. */
  wake(): void {
    this.#hasUnusedHint = true
    this.resume()
  }

  resume(): void {
    this.#resumed?.resolve()
  }

  /** Call it when a claim request ends. If the request did not read the store, the wake-up hint counts as unused. */
  onRequestEnded(hasRead: boolean): void {
    this.#hasUnusedHint = !hasRead
  }

  passHintOn(): void {
    if (this.#hasUnusedHint) this.queue.hints.wakeNext()
    this.#hasUnusedHint = false
  }

  untilThrottleOpens(): Promise<void> {
    // This consumer cannot claim now, but another consumer may have capacity for the message.
    this.passHintOn()
    this.#resumed = Promise.withResolvers<void>()
    return this.#resumed.promise
  }

  /** Waits for `ms` at most, and leaves the hints to other consumers meanwhile. */
  async pause(ms: number): Promise<void> {
    this.#timer = this.queue.clock.after(ms, () => this.resume())
    await this.untilThrottleOpens()
    this.#leave()
  }

  /** Waits for a hint, or for `pollMs` at most. */
  async untilHint(pollMs: number | undefined): Promise<void> {
    const { hints, clock } = this.queue
    this.#resumed = Promise.withResolvers<void>()
    hints.waiting.set(this, hints.count)
    if (pollMs !== undefined) this.#timer = clock.after(pollMs, () => this.wake(), { upkeep: 'poll' })
    await this.#resumed.promise
    this.#leave()
  }

  /** Ends the wait at once. */
  stop(): void {
    this.#leave()
    this.resume()
  }

  #leave(): void {
    this.#timer?.stop()
    this.queue.hints.waiting.delete(this)
  }
}
