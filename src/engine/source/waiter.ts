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

  /**
   * Call it when a claim request ends. If the request did not reach the store (`hasRead` is `false`), the messages for
   * which this consumer was woken may still be ready. `passHintOn` then wakes another consumer.
   */
  onRequestEnded(hasRead: boolean): void {
    this.#hasUnusedHint = !hasRead
  }

  passHintOn(): void {
    if (this.#hasUnusedHint) this.queue.hints.wakeNext()
    this.#hasUnusedHint = false
  }

  untilThrottleOpens(): Promise<void> {
    // If this consumer was woken for a new message, wake another one, because this one cannot claim now.
    this.passHintOn()
    this.#resumed = Promise.withResolvers<void>()
    return this.#resumed.promise
  }

  /** Sleeps for at most `ms`. Meanwhile, the store's notifications of new messages go to other consumers. */
  async pause(ms: number): Promise<void> {
    this.#timer = this.queue.clock.after(ms, () => this.resume())
    await this.untilThrottleOpens()
    this.#leave()
  }

  /** Sleeps until the store announces new messages, or for at most `pollMs`. */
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
