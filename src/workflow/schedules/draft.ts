/**
 * The `Draft` class, which validates the arguments of `set`, `setWithin` and `setIn`, and builds the definition and the
 * timetable to store. It does no I/O, so that all three methods can share it.
 */

import type { Entry, PointInTime } from '../../contract/api/entry.ts'
import type { NewMessage } from '../../contract/driver/driver.ts'
import { LimitError } from '../../contract/errors/errors.ts'
import { WORKFLOW } from '../../contract/reserved/names.ts'
import { MAX_RECORD_BYTES, pack, type Recipient, type Records, recipientOf, tooLarge } from '../records.ts'
import { checkNamesOfRun, checkScheduleOptions, type ScheduleOptions, scheduleName, timingOf } from './options.ts'
import type { Definition, Schedule } from './store.ts'
import { slotId } from './target.ts'
import { Timetable } from './timetable.ts'
import { NEVER } from './timing.ts'

/**
 * The bytes to reserve for bookkeeping in the ack that fires a schedule: the last sent occurrence, the timetable and
 * the message ids.
 */
const RESERVE_BYTES = 32 * 1024

interface Arguments {
  readonly name: string
  readonly to: unknown
  readonly payload: unknown
  readonly options: ScheduleOptions<PointInTime>
}

export class Draft {
  readonly name: string
  readonly recipient: Recipient
  /** The payload and options from which the recipient builds the schedule's message. */
  readonly entry: Entry<unknown>
  readonly #records: Records
  readonly #options: ScheduleOptions

  /** `what` is the name of the calling method, for error messages. `owner` is the name of the `Schedules`. */
  constructor(what: string, owner: string, records: Records, { name, to, payload, options }: Arguments) {
    const { backend, clock } = records.queue
    scheduleName(name, 'schedule name')
    records.queue.assertUsable()
    records.assertSupported()
    this.name = name
    this.recipient = recipientOf(to, backend, `${what}.to`)
    const { queue } = this.recipient
    this.#records = records
    this.#options = checkScheduleOptions(options, queue.name, clock.now())
    if (queue.name.startsWith(WORKFLOW)) checkNamesOfRun(owner, name)
    this.entry = { ...this.#options, id: slotId(owner, name, 0), payload }
  }

  /** Builds the definition to store. Throws a `LimitError` if it is too large. */
  definitionWith(message: NewMessage): Definition {
    const text = JSON.stringify({ queue: this.recipient.queue.name, message: pack(message), options: this.#options })
    const size = Buffer.byteLength(text)
    // The payload counts twice, because firing a schedule stores both the schedule's definition and the message to
    // send, in one ack.
    const bytes = 2 * size + RESERVE_BYTES
    const { maxBatchBytes } = this.#records.queue.backend.features
    if (bytes > maxBatchBytes) throw new LimitError('maxBatchBytes', maxBatchBytes, bytes)
    if (size > MAX_RECORD_BYTES) throw tooLarge('the stored schedule', size, 'its limit', MAX_RECORD_BYTES)
    return JSON.parse(text)
  }

  /**
   * Returns a timetable with the overdue occurrences of `before`, and the new timing from `now` on. Warns if no
   * occurrence is left before `endAt`.
   */
  timetableAfter(before: Schedule | undefined, now: number): Timetable {
    const { endAt } = this.#options
    const timetable = (before?.timetable ?? new Timetable([])).changedTo(timingOf(this.#options), now)
    if (endAt !== undefined && timetable.next() === NEVER)
      this.#records.queue.warnings.warn('schedule-ended', { name: this.name, endAt: new Date(endAt).toJSON() })
    return timetable
  }
}
