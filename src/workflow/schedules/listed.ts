/**
 * The public types that `schedules.list()` and `schedules.get()` return, and the function that builds them from a
 * stored schedule.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import type { ScheduleOptions } from './options.ts'
import type { Schedule } from './store.ts'
import { findOverlap } from './target.ts'

/** A schedule as `schedules.list()` returns it. Times are epoch milliseconds by the store's clock. */
export interface ListedSchedule {
  readonly name: string
  /** The name of the queue that gets the schedule's messages. */
  readonly queue: string
  readonly options: ScheduleOptions
  /** The scheduled time of the last occurrence that was sent. */
  readonly lastAt: number | undefined
  /**
   * The last message that was sent manually, by `schedules.runNow()`. Such a message does not count as a regular
   * occurrence of the schedule.
   */
  readonly manual: { readonly queue: string; readonly id: string; readonly at: number } | undefined
  /**
   * The time of the next occurrence. It is in the past if that occurrence is overdue, and `Infinity` if no occurrence
   * is left before `endAt`.
   */
  readonly nextAt: number
  /**
   * Why a worker could not send the message for the schedule's next occurrence, for example because the queue is full.
   */
  readonly lastError: string | undefined
  /**
   * Present if the schedule has `overlap: 'skip'`, and skipped its last occurrence because its previous message or run
   * had not finished. Identifies that message or run.
   */
  readonly skipsFor?: { readonly queue: string; readonly id: string }
  /** When the schedule was paused. Absent if it is not paused. */
  readonly pausedAt?: number
  /**
   * `true` if no process is running `schedules.runWorker()` or `schedules.work()`, so the schedule will not fire. The
   * flag appears within a minute after the last worker exits. It is never set for a schedule that is paused or has
   * ended.
   */
  readonly hasNoWorker?: true
}

/** A schedule as `schedules.get()` returns it. */
export interface ScheduleStatus extends ListedSchedule {
  /**
   * The times of the upcoming occurrences. The list is shorter if the schedule reaches `endAt`, and empty while the
   * schedule is paused.
   */
  readonly nextTimes: readonly number[]
}

export async function listedOf(
  backend: Backend,
  schedule: Schedule,
  lastError: string | undefined,
  hasNoWorker: boolean,
): Promise<ListedSchedule> {
  const skipsFor = await findOverlap(backend, schedule)
  const { name, definition, cursor, manual, timetable, pausedAt } = schedule
  const nextAt = timetable.next()
  return {
    name,
    queue: definition.queue,
    options: definition.options,
    lastAt: cursor.sent?.slotAt,
    manual: manual && { queue: manual.queue, id: manual.id, at: manual.slotAt },
    nextAt,
    lastError,
    ...(skipsFor && { skipsFor }),
    ...(pausedAt !== undefined && { pausedAt }),
    ...(hasNoWorker && pausedAt === undefined && Number.isFinite(nextAt) && { hasNoWorker }),
  }
}
