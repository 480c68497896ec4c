/**
 * Builds the messages that wake a `run.do` step which is waiting out an outage or a `RetryAfter`. `workflow.resume()`
 * and `workflow.retry()` store them, and `runs/handler.ts` handles them.
 */
import type { NewMessage } from '../../contract/driver/driver.ts'
import { escapePart, RUN } from '../../contract/reserved/names.ts'
import { messageForRun } from './record.ts'
import { postponementOf, type Step } from './step.ts'

export const WAKES = `${RUN}wake/`
/**
 * The header with the `dueAt` of the wait to end, so that a late message cannot shorten the step's next wait. Messages
 * from before 0.16.0 lack it.
 */
export const DUE_HEADER = 'millrace-due'

/** One message for each step that waits out an outage or a `RetryAfter`. Its payload is the name of the step. */
export function wakeMessages(run: string, steps: readonly Step[]): NewMessage[] {
  return steps
    .filter((step) => postponementOf(step) && !step.running)
    .map(({ name, index, dueAt }) => ({
      ...messageForRun(run, `${WAKES}${escapePart(run)}/${index}`, name),
      headers: { [DUE_HEADER]: String(dueAt) },
    }))
}
