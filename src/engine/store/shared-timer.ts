/**
 * One timer for all store calls of a queue that wait for their first answer.
 *
 * Nearly every call is answered long before it is due, and a native timer costs more than a call to the memory backend. So
 * the timer is set only for calls that outlast their tick. When it fires, they get timers of their own.
 */

import { inBackground } from '../../contract/runtime/background.ts'
import { Alarm, type Clock } from '../../contract/runtime/clock.ts'
import type { StoreCall } from './store-call.ts'

type Timed = Pick<StoreCall<unknown>, 'dueAt' | 'timerIndex' | 'onDue' | 'setOwnTimer'>

export class SharedTimer {
  /** No set, because one that is emptied again and again builds a new table each time. */
  readonly #calls: Timed[] = []
  readonly #clock: Clock
  readonly #alarm: Alarm
  /** The earliest instant among the calls of this tick. `undefined` before the first of them. */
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

  /** After an answer the next call is likely, so the timer only rests. */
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

  /** Frees the timer that has rested since the last answer. */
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
