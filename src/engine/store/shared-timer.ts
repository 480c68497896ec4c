/**
 * Provides one timer for the timeouts of all requests (`StoreCall`s) that a queue has sent to the store, instead of a
 * timer for each request.
 *
 * Nearly every request is answered long before its timeout, and a native timer costs more than a whole request to the
 * memory backend. So the shared timer is set only if a request is still pending at the end of its tick. When the timer
 * fires, each request that is still pending gets its own timer.
 */

import { inBackground } from '../../contract/runtime/background.ts'
import { Alarm, type Clock } from '../../contract/runtime/clock.ts'
import type { StoreCall } from './store-call.ts'

type Timed = Pick<StoreCall<unknown>, 'dueAt' | 'timerIndex' | 'onDue' | 'setOwnTimer'>

export class SharedTimer {
  /** The pending calls. It is an array, because a `Set` that is repeatedly emptied allocates a new table each time. */
  readonly #calls: Timed[] = []
  readonly #clock: Clock
  readonly #alarm: Alarm
  /** The earliest `dueAt` of the calls added in this tick. `undefined` until one is added. */
  #dueAt: number | undefined

  constructor(clock: Clock) {
    this.#clock = clock
    this.#alarm = new Alarm(clock, () => inBackground(() => this.#onTime()), { upkeep: 'store' })
  }

  add(call: Timed): void {
    const before = this.#dueAt
    this.#dueAt = before === undefined || this.#calls.length === 0 ? call.dueAt : Math.min(before, call.dueAt)
    if (call.timerIndex === -1) call.timerIndex = this.#calls.push(call) - 1
    if (before === undefined) this.#clock.afterMicrotasks(this.#setAlarm)
  }

  /**
   * Removes a call. If it was the only pending call, and the store has answered it, the native timer is kept for reuse,
   * because another call is likely.
   */
  delete(call: Timed, isAnswered = false): void {
    if (call.timerIndex === -1) return
    const last = this.#calls.pop() as Timed
    if (last !== call) this.#calls[call.timerIndex] = last
    last.timerIndex = call.timerIndex
    call.timerIndex = -1
    if (this.#calls.length > 0) return
    if (isAnswered) this.#alarm.rest()
    else this.#alarm.stop()
  }

  /** Stops the native timer that `delete` has kept for reuse. */
  close(): void {
    if (this.#calls.length === 0) this.#alarm.stop()
  }

  readonly #setAlarm = (): void => {
    if (this.#calls.length > 0) this.#alarm.setTo(this.#dueAt as number)
    this.#dueAt = undefined
  }

  #onTime(): void {
    const now = this.#clock.now()
    for (const call of [...this.#calls]) {
      if (call.timerIndex === -1) continue
      this.delete(call)
      if (call.dueAt <= now) call.onDue()
      else call.setOwnTimer()
    }
  }
}
