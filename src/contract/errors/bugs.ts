/**
 * Recognises errors that look like programming bugs, such as a `TypeError`. Workflows and the engine's outage handling
 * use it, so that a bad deploy does not trigger the compensations of workflow runs. A compensation, or *undo*, is a
 * step that reverses earlier work when a run fails, such as a refund.
 *
 * The next deploy can fix a bug, but it cannot take back a refund. So if a failure would start an undo, and the error
 * looks like a bug, the run waits for a fix instead. A bug in the workflow function blocks the run. A bug in a step
 * makes the step wait, as if a service were down.
 */

/** This header marks the message of a workflow step whose failure would start the run's compensations (`run.undo`). */
export const UNDO_HEADER = 'millrace-undo'

/** The advice that warnings and findings give for work that waits because of a bug. */
export const FIX_THE_BUG = 'Deploy a fix, or roll back.'

const BUGS: readonly unknown[] = ['TypeError', 'ReferenceError', 'InvalidOptionError']

/**
 * Matches Node's error codes for bad input, such as `ERR_INVALID_URL`. Node throws these as a `TypeError`, so they look
 * like bugs. The cause can be bad data in one run, or a bad deploy, for example with a missing environment variable.
 * Only if other runs succeed is it clear that the data is at fault.
 */
const MAY_BE_BAD_INPUT = /^ERR_(?!MILLRACE_|INVALID_ARG_TYPE$)/

/** Whether the error's name suggests a programming bug. It throws if the error's `name` getter throws. */
export function isBug(error: unknown): boolean {
  return BUGS.includes((error as Error | undefined)?.name)
}

/**
 * Classifies an error for which `isBug` is true. After a `'bug'`, a step always waits for a fix. An `'unclear'` error
 * is blamed on the step's input if other runs succeed.
 */
export function symptomOfBug(error: unknown): 'bug' | 'unclear' {
  return MAY_BE_BAD_INPUT.test(String((error as { readonly code?: unknown }).code)) ? 'unclear' : 'bug'
}
