/**
 * The slots that a schedule has yet to deal with.
 *
 * Each timing counts from its `set` to the next one. So a change keeps the slots that were overdue then, and invents none.
 */
import { isDeepStrictEqual } from 'node:util'
import { NEVER, type NextSlot, slotsOf, type Timing } from './timing.ts'

/** A timing, and the instant after which it counts. */
export interface Period {
  readonly timing: Timing
  readonly since: number
}

/**
 * The number of timings whose overdue slots a schedule remembers, if you keep changing it while no worker runs. Older slots are never
 * sent.
 * @limit A schedule
 */
const MAX_PERIODS = 16

export class Timetable {
  readonly periods: readonly Period[]
  readonly #slots: readonly NextSlot[]

  /** `periods` has the oldest first. */
  constructor(periods: readonly Period[]) {
    this.periods = periods
    this.#slots = periods.map(({ timing }) => slotsOf(timing))
  }

  /** The timetable in which another timing counts from `now` on. */
  changedTo(timing: Timing, now: number): Timetable {
    const last = this.periods.at(-1)
    if (isDeepStrictEqual(last?.timing, timing)) return this
    return new Timetable([...this.periods, { timing, since: Math.max(now, last?.since ?? now) }].slice(-MAX_PERIODS))
  }

  /** The timetable without the slots up to an instant. */
  after(instant: number): Timetable {
    const left = this.periods.filter((_, index) => this.#endOf(index) > instant)
    return new Timetable(left.map(({ timing, since }) => ({ timing, since: Math.max(since, instant) })))
  }

  /** The first slot after an instant. Default: the first of all. */
  next(instant = Number.NEGATIVE_INFINITY): number {
    for (const [index, { since }] of this.periods.entries()) {
      const slot = (this.#slots[index] as NextSlot)(Math.max(instant, since))
      if (slot <= this.#endOf(index)) return slot
    }
    return NEVER
  }

  /** The first `count` slots after an instant. */
  slotsAfter(instant: number, count: number): number[] {
    const slots: number[] = []
    for (let slot = this.next(instant); slot < NEVER && slots.length < count; slot = this.next(slot)) slots.push(slot)
    return slots
  }

  /** The last slot up to an instant, which must have one. It bisects the time, because a long outage can have millions. */
  last(instant: number): number {
    let slot = this.next()
    let end = Math.floor(instant)
    while (this.next(slot) <= end) {
      const middle = Math.floor((slot + end) / 2)
      const later = this.next(middle)
      if (later <= end) slot = later
      else end = middle
    }
    return slot
  }

  #endOf(index: number): number {
    return this.periods[index + 1]?.since ?? NEVER
  }
}
