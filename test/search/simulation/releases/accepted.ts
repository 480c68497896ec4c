/** Where today's code serves a program worse than the last release, and stays so. Any other regression must be fixed. */
import type { Program } from './program.js'
import type { Regression } from './rules.js'

type Accepts = (program: Program, regression: Regression) => boolean

/** Each entry has its reason in a comment. Each release begins with an empty list. */
const ACCEPTED: readonly Accepts[] = []

export function isAccepted(program: Program, regression: Regression): boolean {
  return ACCEPTED.some((accepts) => accepts(program, regression))
}
