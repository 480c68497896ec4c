/**
 * Describes a backlog that waits in one worker, where no other worker can claim it. With a single worker that does no harm, so only a
 * report tells of it, and no warning.
 */

import type { HoardReport } from '../../contract/report.js'
import type { HeldClaim } from '../claim/held-claim.js'
import type { BufferedValue } from '../step/lanes/waiting-room.js'

/** Fewer messages, or a shorter wait, may just keep the lanes busy. */
export const MIN_HOARD = 20
const MIN_WAIT_MS = 5_000

/** An operator in which messages wait. */
export interface KeyBuffer {
  /** The oldest comes first. */
  readonly room: { readonly waits: readonly BufferedValue<unknown>[] }
  readonly waitsFor: string
  /** `undefined` if the claims skip the backlog already. */
  remedyFor(held: HeldClaim): string | undefined
}

export function hoardOf({ room: { waits }, waitsFor, remedyFor }: KeyBuffer, now: number): HoardReport | undefined {
  const [oldest] = waits
  if (!oldest?.claims[0] || now - oldest.since < MIN_WAIT_MS) return undefined
  // The parts of one message share its `claim`.
  const count = new Set(waits.flatMap(({ claims }) => claims.map(({ claim }) => claim))).size
  const remedy = remedyFor(oldest.claims[0])
  return count >= MIN_HOARD && remedy ? { count, waitsFor, remedy } : undefined
}

export function largestHoard(hoards: readonly (HoardReport | undefined)[]): { readonly hoard?: HoardReport } {
  const [hoard] = hoards.filter((each) => each !== undefined).sort((one, other) => other.count - one.count)
  return hoard ? { hoard } : {}
}
