/**
 * Detects a "hoard": a backlog of claimed messages that waits in one operator's buffer, where no other worker can take
 * them. Each operator with a buffer registers such a detector, so that the pipeline's performance report can name the
 * problem. See `observe/hoard.ts`.
 */
import type { HeldClaim } from '../claim/held-claim.ts'
import { type Hoarder, MIN_HOARD, MIN_HOARD_MS } from '../observe/hoard.ts'
import type { BufferedValue } from './waiting-room.ts'

/**
 * Returns a function that detects a backlog of claimed messages in an operator's buffer. The buffer must list its
 * oldest entry first. `remedyFor` returns the advice for the user, or `undefined` if claim requests already skip the
 * key of that backlog.
 */
export function hoarderOf(
  room: { readonly waits: readonly BufferedValue<unknown>[] },
  waitsFor: string,
  remedyFor: (held: HeldClaim) => string | undefined,
): Hoarder {
  return (now) => {
    const { waits } = room
    const [oldest] = waits
    if (!oldest?.claims[0] || now - oldest.since < MIN_HOARD_MS) return undefined
    // Count whole messages. If a message was split into rows, all those rows have the same `claim`.
    const count = new Set(waits.flatMap(({ claims }) => claims.map(({ claim }) => claim))).size
    const remedy = remedyFor(oldest.claims[0])
    return count >= MIN_HOARD && remedy ? { count, waitsFor, remedy } : undefined
  }
}
