/**
 * The table of all warning causes, with their codes and texts. Other code only detects a problem, and calls
 * `reporter.warn(cause, facts)`.
 *
 * Programs filter warnings by code, so an existing code must not be split into several. Causes distinguish the warnings
 * of one code, and their names are public: `ignoreWarnings` accepts `'CODE:cause'`. If a code has several causes, each
 * needs a doc comment, from which the reference page is generated.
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
