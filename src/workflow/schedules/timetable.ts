/**
 * The `Timetable` class, which computes the occurrences (*slots*) that a schedule has not sent or skipped yet. It is
 * stored with the schedule's timer.
 *
 * Each `set` call may change the schedule's cron pattern or interval. A timetable is a list of these timings, each of
 * which applies from its own `set` call until the next call. So changing a schedule keeps the occurrences that were
 * already overdue, and adds no occurrences in the past.
 */
import { isDeepStrictEqual } from 'node:util'
import { NEVER, type NextSlot, slotsOf, type Timing } from './timing.ts'

/** A timing, and the time after which it applies. */
export interface Period {
  readonly timing: Timing
  readonly since: number
}

/**
 * The number of timings whose overdue occurrences a schedule remembers, if you keep changing it while no worker runs.
 * The occurrences of older timings are never sent.
 * @limit A schedule
 */
const MAX_PERIODS = 16

export class Timetable {
  readonly periods: readonly Period[]
  readonly #slots: readonly NextSlot[]

  /** `periods` must be sorted oldest first. */
  constructor(periods: readonly Period[]) {
    this.periods = periods
    this.#slots = periods.map(({ timing }) => slotsOf(timing))
  }

  /** Returns a timetable in which `timing` applies from `now` on. */
  changedTo(timing: Timing, now: number): Timetable {
    const last = this.periods.at(-1)
    if (isDeepStrictEqual(last?.timing, timing)) return this
    return new Timetable([...this.periods, { timing, since: Math.max(now, last?.since ?? now) }].slice(-MAX_PERIODS))
  }

  /** Returns a timetable without the occurrences up to and including `instant`. */
  after(instant: number): Timetable {
    const left = this.periods.filter((_, index) => this.#endOf(index) > instant)
    return new Timetable(left.map(({ timing, since }) => ({ timing, since: Math.max(since, instant) })))
  }

  /** Returns the first occurrence after `instant`. Without an argument, returns the earliest occurrence. */
  next(instant = Number.NEGATIVE_INFINITY): number {
    for (const [index, { since }] of this.periods.entries()) {
      const slot = (this.#slots[index] as NextSlot)(Math.max(instant, since))
      if (slot <= this.#endOf(index)) return slot
    }
    return NEVER
  }

  /** Returns the first `count` occurrences after `instant`. */
  slotsAfter(instant: number, count: number): number[] {
    const slots: number[] = []
    for (let slot = this.next(instant); slot < NEVER && slots.length < count; slot = this.next(slot)) slots.push(slot)
    return slots
  }

  /**
   * Returns the latest occurrence at or before `instant`. There must be one. It uses a binary search, because after a
   * long outage millions of occurrences may be overdue.
   */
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
