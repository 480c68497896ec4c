/**
 * Holds the scheduler that memory backends, broker sources and pipelines use if they are given none.
 * `testing/virtual-time.ts` sets it while a marble test runs, so that the code under test switches to virtual time, as
 * RxJS's own timers do.
 */
import type { SchedulerLike } from 'rxjs'

let current: SchedulerLike | undefined

/** Returns the virtual-time scheduler of the running marble test, or `undefined` for real time. */
export function defaultScheduler(): SchedulerLike | undefined {
  return current
}

export function setDefaultScheduler(scheduler: SchedulerLike | undefined): void {
  current = scheduler
}
