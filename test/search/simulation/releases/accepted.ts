/** Where today's code serves a program worse than the last release, and stays so. Any other regression must be fixed. */
import { type Program, pathOf } from './program.js'
import type { Regression } from './rules.js'

type Accepts = (program: Program, regression: Regression) => boolean

/** Each entry has its reason in a comment. Each release begins with an empty list. */
const ACCEPTED: readonly Accepts[] = [
  // A refused message that has passed a stage waits in its lane, and so meets the errors between the 429s sooner. It needs
  // fewer paid calls, but uses up the five attempts of these programs earlier. With the default number, no message dies.
  ({ steps }, { rule }) =>
    ['no more dead letters', 'the same messages are done'].includes(rule) &&
    pathOf(steps, 0)
      .filter((step) => 'call' in step)
      .slice(1)
      .some(({ call }) => call.troubles.some(({ kind }) => kind === 'broken')),
]

export function isAccepted(program: Program, regression: Regression): boolean {
  return ACCEPTED.some((accepts) => accepts(program, regression))
}
