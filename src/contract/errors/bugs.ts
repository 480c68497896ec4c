/**
 * Recognises errors that look like programming bugs, such as a `TypeError`, so that a bad deploy does not make workflow
 * runs undo their steps. Workflows and the engine's outage handling use it.
 *
 * The next deploy can fix a bug, but it cannot reverse an undo, such as a refund. So if a failure would start an undo,
 * a bug in the workflow function blocks the run, and a bug in a step makes the step wait as in an outage.
 */

/** This header marks the message of a workflow step whose failure would start an undo. */
export const UNDO_HEADER = 'millrace-undo'

/** The advice that warnings and findings give for work that waits because of a bug. */
export const FIX_THE_BUG = 'Deploy a fix, or roll back.'

const BUGS: readonly unknown[] = ['TypeError', 'ReferenceError', 'InvalidOptionError']

/**
 * Matches Node's error codes for bad input, such as `ERR_INVALID_URL`, which come as a `TypeError` too. A deploy with a
 * missing environment variable causes the same errors, so only the success of other runs shows that the input is at
 * fault.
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
