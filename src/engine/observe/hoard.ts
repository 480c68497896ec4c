/**
 * Types and thresholds for a *hoard*: a backlog that is buffered inside one worker, where other workers cannot claim
 * it. Operators that buffer messages detect hoards, and the largest appears in the pipeline's performance report
 * (`onReport`). There is no warning, because a hoard is harmless if only one worker runs.
 */

import type { HoardReport } from '../../contract/monitoring/report.ts'

/**
 * The minimum size and waiting time at which a worker's buffered messages are reported as a *hoard*, a backlog that
 * other workers cannot claim. A smaller or shorter backlog may just be keeping the concurrency slots busy.
 */
export const MIN_HOARD = 20
export const MIN_HOARD_MS = 5_000

/**
 * Returns the backlog that one operator is currently buffering, or `undefined` if that backlog is too small or too
 * recent to report.
 */
export type Hoarder = (now: number) => HoardReport | undefined

export function largestHoard(hoards: readonly (HoardReport | undefined)[]): { readonly hoard?: HoardReport } {
  const [hoard] = hoards.filter((each) => each !== undefined).sort((one, other) => other.count - one.count)
  return hoard ? { hoard } : {}
}
