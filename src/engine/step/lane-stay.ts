/**
 * Keeps a lane for the work on one value, until that work ends or the engine gives it up. `../claim/handlers.ts` lists the reasons for that.
 */

import type { GiveUp, Why } from '../claim/handlers.ts'
import { Listener } from '../claim/listener.ts'
import type { TimeLimit } from './time-limit.ts'
import type { Work } from './work.ts'

export class LaneStay {
  readonly work: Work<unknown, never>
  isGivenUp = false
  /** The function has ended, and all settlements are on their way. */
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
    // The ends of the deliveries must still be emitted.
    if (this.isSettling) return
    this.#warnOfAckedWork()
    this.#giveUp()
    this.#free()
  }

  /** A batch may also hold messages of a consumer that continues. The function may still settle those. */
  #giveUp(): void {
    this.isGivenUp = true
    for (const { held } of this.work.deliveries) if (!held.isHeld) held.abortGivenUp()
    if (!this.work.deliveries.some(({ held }) => held.isHeld)) this.limit?.stop()
  }

  /**
   * An acked message does not come again, so only this warning shows that its work is unfinished. A batch that has acked
   * only some members has probably finished those.
   */
  #warnOfAckedWork(): void {
    const [first] = this.work.deliveries
    if (this.work.deliveries.every(({ held }) => held.endedAs === 'acked' && !held.abortReason))
      first?.held.reporter.warn('acked-work-cut', { id: first.id })
  }

  /** Frees the lane of a function that has outlasted its time, unless it still works on other members of its batch. */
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
