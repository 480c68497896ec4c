/**
 * The message with which an operator ends the wait of a closure.
 */
import type { NewMessage } from '../../contract/driver/driver.ts'
import { escapePart, RUN } from '../../contract/reserved/names.ts'
import { messageForRun } from './record.ts'
import { postponementOf, type Step } from './step.ts'

export const WAKES = `${RUN}wake/`
/** Names the wait by its end, so a late message leaves the step's next wait alone. A message from before 0.16.0 lacks it. */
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
