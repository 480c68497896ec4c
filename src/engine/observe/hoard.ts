/**
 * Describes a backlog that waits in one worker, where no other worker can claim it. With a single worker that does no harm, so only a
 * report tells of it, and no warning.
 */

import type { HoardReport } from '../../contract/monitoring/report.ts'

/** Fewer messages, or a shorter wait, may just keep the lanes busy. */
export const MIN_HOARD = 20
export const MIN_HOARD_MS = 5_000

/** Returns the hoard of one operator, if it has one now. */
export type Hoarder = (now: number) => HoardReport | undefined

export function largestHoard(hoards: readonly (HoardReport | undefined)[]): { readonly hoard?: HoardReport } {
  const [hoard] = hoards.filter((each) => each !== undefined).sort((one, other) => other.count - one.count)
  return hoard ? { hoard } : {}
}
