/**
 * Throws a helpful error when a Millrace pipeline runs inside RxJS's `TestScheduler.run()`. That scheduler is
 * synchronous, so no promise settles in it, and the pipeline would silently emit nothing. `engine/border/flow.ts` calls
 * this check.
 */
import { asyncScheduler } from 'rxjs'
import { PipelineError } from '../errors/errors.ts'
import { defaultScheduler } from '../runtime/default-scheduler.ts'

/** Detects the `TestScheduler` by its clock, which starts at 0 instead of today's date. */
export function refuseTestScheduler(): void {
  if (defaultScheduler() || asyncScheduler.now() >= Date.now() / 2) return
  throw new PipelineError(
    'a flow emits nothing in TestScheduler.run(), because promises do not settle there. Use marbles() of millrace/testing',
  )
}
