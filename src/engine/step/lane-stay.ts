/**
 * Keeps a lane (concurrency slot) occupied while a user's function works on one message or batch. It frees the lane
 * when the work ends, or earlier if the engine stops waiting for the function, for example because the function hangs
 * or outlasts a shutdown. `../claim/handlers.ts` lists those reasons. `work.ts` creates one `LaneStay` for each message
 * or batch.
 */

import type { GiveUp, Why } from '../claim/handlers.ts'
import { Listener } from '../claim/listener.ts'
import type { TimeLimit } from './time-limit.ts'
import type { Work } from './work.ts'

export class LaneStay {
  readonly work: Work<unknown, never>
  isGivenUp = false
  /**
   * `true` once the user's function has ended, and the acks or failures of all its messages have been sent to the
   * store.
   */
  isSettling = false
  /** The time limit of the latest call. */
  limit: TimeLimit | undefined
  #free!: () => void
  readonly #onGiveUp: GiveUp = new Listener((why) => (why === 'closed' ? this.#onClosed() : this.#leaveEarly(why)))
  #hasLeft = false
  #endsWithoutLane: (() => void)[] | undefined

  constructor(work: Work<unknown, never>) {
    this.work = work
  }

  /** Marks the messages as being worked on. `free` is called when their concurrency slot may be used again. */
  begin(free: () => void): void {
    this.#free = free
    for (const { held } of this.work.deliveries) {
      held.step = this.work.step
      held.handlers.onGiveUp(this.#onGiveUp)
      held.beginWork()
    }
  }

  end(): void {
    this.#onGiveUp.remove()
    if (this.#endsWithoutLane) for (const end of this.#endsWithoutLane) end()
    this.#leave()
  }

  #leave(): void {
    if (!this.#hasLeft) {
      this.#hasLeft = true
      this.work.onLeft()
      for (const { held } of this.work.deliveries) held.endWork()
    }
    this.#free()
  }

  #onClosed(): void {
    // The user's function has already ended. Keep the concurrency slot until the outcomes of its messages have been
    // emitted.
    if (this.isSettling) return
    this.#warnOfAckedWork()
    this.#giveUp()
    this.#free()
  }

  /**
   * Stops waiting for the user's function, and aborts the signals of the messages that are no longer claimed. The other
   * messages of a batch, which belong to a consumer that is still running, are left alone, because the function may
   * still settle them.
   */
  #giveUp(): void {
    this.isGivenUp = true
    for (const { held } of this.work.deliveries) if (!held.isHeld) held.abortGivenUp()
    if (!this.work.deliveries.some(({ held }) => held.isHeld)) this.limit?.stop()
  }

  /**
   * Warns that a shutdown has abandoned the work on an already acked message. The message is not delivered again, so
   * the loss would otherwise go unnoticed. There is no warning for a batch that has acked only some messages, because
   * it has probably finished those.
   */
  #warnOfAckedWork(): void {
    const [first] = this.work.deliveries
    if (this.work.deliveries.every(({ held }) => held.endedAs === 'acked' && !held.abortReason))
      first?.held.reporter.warn('acked-work-cut', { id: first.id })
  }

  /**
   * Frees the concurrency slot of a function that has run for too long, unless some message of its batch is still
   * claimed.
   */
  #leaveEarly(why: Exclude<Why, 'closed'>): void {
    const { deliveries, endings } = this.work
    const [first] = deliveries
    if (!first || this.isGivenUp || this.#hasLeft || deliveries.some(({ held }) => held.isHeld)) return

    const event = { type: 'given-up', id: first.id } as const
    const wasAborted = deliveries.some(({ held }) => held.abortReason)
    if (why === 'hung') this.#giveUp()
    else this.#continueWithoutLane()
    first.held.reporter.emit(event, [
      why === 'overdue' ? 'outlasts-lane' : wasAborted ? 'given-up' : 'max-lease',
      event,
    ])

    const ending = deliveries.map((delivery) => delivery.held.whenOver().then(() => endings.report(delivery)))
    void Promise.all(ending).then(() => this.#leave())
  }

  #continueWithoutLane(): void {
    this.isGivenUp = true
    this.#endsWithoutLane = this.work.deliveries.map(({ held }) => held.settledWork.keepWithoutLane(held))
  }
}
