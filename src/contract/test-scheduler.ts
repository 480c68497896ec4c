/** Notices RxJS's `TestScheduler`, in which no promise settles, so that no flow can emit. */
import { asyncScheduler } from 'rxjs'
import { defaultScheduler } from './default-scheduler.js'
import { warnOnce } from './process-warnings.js'

export const USE_MARBLES =
  'a flow emits nothing in TestScheduler.run(), because promises do not settle there. Use marbles() of millrace/testing'

/** Detects the `TestScheduler` by its clock, which starts at 0 instead of today's date. */
export function isInTestScheduler(): boolean {
  return !defaultScheduler() && asyncScheduler.now() < Date.now() / 2
}

/** For work without a queue. A source warns through its queue instead. */
export function warnInTestScheduler(): void {
  if (isInTestScheduler()) warnOnce('MILLRACE_TEST_SCHEDULER', USE_MARBLES)
}
