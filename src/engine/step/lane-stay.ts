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
  /** `true` once the function has ended and all settlements have been sent. */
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

  /** Calls `free` when the lane is free again. */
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
    // The function has already ended. Keep the lane until the outcomes of its deliveries have been emitted.
    if (this.isSettling) return
    this.#warnOfAckedWork()
    this.#giveUp()
    this.#free()
  }

  /**
   * Stops waiting for the function, and aborts the members that are no longer held. A batch may also contain messages
   * of a consumer that is still running, and the function may still settle those.
   */
  #giveUp(): void {
    this.isGivenUp = true
    for (const { held } of this.work.deliveries) if (!held.isHeld) held.abortGivenUp()
    if (!this.work.deliveries.some(({ held }) => held.isHeld)) this.limit?.stop()
  }

  /**
   * Warns that the work on an acked message was cut off. The message is not delivered again, so nothing else would show
   * that. A batch that has acked only some members has probably finished those, and gets no warning.
   */
  #warnOfAckedWork(): void {
    const [first] = this.work.deliveries
    if (this.work.deliveries.every(({ held }) => held.endedAs === 'acked' && !held.abortReason))
      first?.held.reporter.warn('acked-work-cut', { id: first.id })
  }

  /** Frees the lane of a function that has run for too long, unless some member of its batch is still held. */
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
