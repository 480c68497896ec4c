/**
 * A schedule as the application sees it.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import type { ScheduleOptions } from './options.ts'
import type { Schedule } from './store.ts'
import { findOverlap } from './target.ts'

/** A schedule as `list` shows it. Times are epoch milliseconds by the store's clock. */
export interface ListedSchedule {
  readonly name: string
  /** The queue of its target. */
  readonly queue: string
  readonly options: ScheduleOptions
  /** The last slot that was sent. */
  readonly lastAt: number | undefined
  /** The last message of `runNow`. It is not a slot. */
  readonly manual: { readonly queue: string; readonly id: string; readonly at: number } | undefined
  /** The next slot. It lies in the past while it is overdue. It is `Infinity` if no slot is left before `endAt`. */
  readonly nextAt: number
  /** Why a worker could not send that slot: the queue is full, say. */
  readonly lastError: string | undefined
  /** With `overlap: 'skip'`: the message or run that has made the schedule skip its last slot, and that has not ended yet. */
  readonly skipsFor?: { readonly queue: string; readonly id: string }
  /** When the schedule was paused. Absent if it is not. */
  readonly pausedAt?: number
  /**
   * No process runs `schedules.runWorker`, so the next slot will not be sent. That shows within a minute of the last worker's end.
   * A paused or ended schedule needs no worker.
   */
  readonly hasNoWorker?: true
}

/** A schedule as `get` shows it. */
export interface ScheduleStatus extends ListedSchedule {
  /** The next slots that lie ahead. There are fewer before `endAt`, and none during a pause. */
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
