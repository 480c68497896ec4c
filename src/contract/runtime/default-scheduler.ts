/**
 * The scheduler of memory backends and flows that name none. As the timers of RxJS, it is virtual while a marble test plays.
 */
import type { SchedulerLike } from 'rxjs'

let current: SchedulerLike | undefined

/** Returns `undefined` for real time. */
export function defaultScheduler(): SchedulerLike | undefined {
  return current
}

export function setDefaultScheduler(scheduler: SchedulerLike | undefined): void {
  current = scheduler
}
