/**
 * Keeps a bad deploy from undoing runs. The next deploy can fix a bug, but no deploy can take a refund back. So while a failure
 * would start an undo, a bug blocks the function of a run, and lets a step wait as in an outage.
 */

/** The header of a step's message whose failure would start an undo. */
export const UNDO_HEADER = 'millrace-undo'

/** The remedy for work that waits because of a bug. */
export const FIX_THE_BUG = 'Deploy a fix, or roll back.'

const BUGS: readonly unknown[] = ['TypeError', 'ReferenceError', 'InvalidOptionError']

/**
 * Node refuses a bad input with a `TypeError` too, and gives it a code such as `ERR_INVALID_URL`. A deploy that lacks a variable of its
 * environment causes the same errors, so only the success of other runs tells the two apart.
 */
const MAY_BE_BAD_INPUT = /^ERR_(?!MILLRACE_|INVALID_ARG_TYPE$)/

/** Throws if a getter of the error does. */
export function isBug(error: unknown): boolean {
  return BUGS.includes((error as Error | undefined)?.name)
}

/** A step waits for the fix of a `'bug'` in any case. An `'unclear'` error counts as its bad input if other runs succeed. */
export function symptomOfBug(error: unknown): 'bug' | 'unclear' {
  return MAY_BE_BAD_INPUT.test(String((error as { readonly code?: unknown }).code)) ? 'unclear' : 'bug'
}
