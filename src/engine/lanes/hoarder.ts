/** Finds a hoard among the messages that wait in an operator. `observe/hoard.ts` says what a hoard is. */
import type { HeldClaim } from '../claim/held-claim.ts'
import { type Hoarder, MIN_HOARD, MIN_HOARD_MS } from '../observe/hoard.ts'
import type { BufferedValue } from './waiting-room.ts'

/** The oldest wait of `room` comes first. `remedyFor` returns `undefined` if the claims skip the backlog already. */
export function hoarderOf(
  room: { readonly waits: readonly BufferedValue<unknown>[] },
  waitsFor: string,
  remedyFor: (held: HeldClaim) => string | undefined,
): Hoarder {
  return (now) => {
    const { waits } = room
    const [oldest] = waits
    if (!oldest?.claims[0] || now - oldest.since < MIN_HOARD_MS) return undefined
    // The parts of one message share its `claim`.
    const count = new Set(waits.flatMap(({ claims }) => claims.map(({ claim }) => claim))).size
    const remedy = remedyFor(oldest.claims[0])
    return count >= MIN_HOARD && remedy ? { count, waitsFor, remedy } : undefined
  }
}
