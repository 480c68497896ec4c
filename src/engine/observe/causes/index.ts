/**
 * The table of all causes of warnings. Code elsewhere only detects a cause, and calls `reporter.warn(cause, facts)`.
 *
 * Programs filter by a code, so a code cannot be split. A cause tells the warnings of one code apart, and its name is public:
 * `ignoreWarnings` takes `'CODE:cause'`. If a code has several causes, each needs a comment, which the reference shows.
 */
import { FAILURES } from './failures.ts'
import { HANDLERS } from './handlers.ts'
import { LIMITS } from './limits.ts'
import { PIPELINES } from './pipelines.ts'
import { REPEATS } from './repeats.ts'
import { SPLITS } from './splits.ts'
import { STORES } from './stores.ts'
import { WORKFLOWS } from './workflows.ts'

export const CAUSES = {
  ...FAILURES,
  ...HANDLERS,
  ...LIMITS,
  ...PIPELINES,
  ...REPEATS,
  ...SPLITS,
  ...STORES,
  ...WORKFLOWS,
}

type CauseName = keyof typeof CAUSES

/** A cause, and the facts that its text needs. */
export type Problem = { [C in CauseName]: [cause: C, ...facts: Parameters<(typeof CAUSES)[C]['text']>] }[CauseName]
