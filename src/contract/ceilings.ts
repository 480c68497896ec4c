/**
 * The limits that no option changes. They hold for new values only, so stored ones still open.
 */
import { LimitError } from './errors.js'

export const CEILINGS = {
  /** The names and values of one message's headers. */
  maxHeaderBytes: 64 * 1024,
  /** Each renewal of the claim carries its progress. */
  maxProgressBytes: 64 * 1024,
  maxResultBytes: 16 * 1024 * 1024,
  /** The groups of one topic. A publish stores a copy in each, in one atomic step. */
  maxGroups: 10_000,
} as const

export function checkCeiling(limit: keyof typeof CEILINGS, value: number): void {
  if (value > CEILINGS[limit]) throw new LimitError(limit, CEILINGS[limit], value)
}
