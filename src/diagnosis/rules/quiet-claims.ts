/**
 * Finds "quiet" claims: those that have shown no progress for much longer than other messages take. The `stuck` rule
 * and the outage rules use them to detect hanging handlers.
 */
import type { SeenClaim } from '../evidence.ts'
import { MINUTE_MS } from '../words.ts'
import { type Facts, FEW } from './facts.ts'

/**
 * A claim counts as hanging after this many times the typical processing time without progress, but never before
 * `MIN_MS`.
 */
export const HANG_FACTOR = 10
const MIN_MS = 15_000

/** Returns the claims that have shown no progress for too long, oldest first. */
export function quietClaims(facts: Facts): SeenClaim[] {
  const limitMs = Math.max(MIN_MS, Math.min(limitByOthers(facts), limitWithoutMeasure(facts)))
  return facts.claims.filter(
    ({ quietSince, waitsUntil = quietSince }) => facts.now - Math.max(quietSince, waitsUntil) >= limitMs,
  )
}

/**
 * Returns the hang threshold that other messages imply: `HANG_FACTOR` times their typical duration. That duration is
 * the lower of the median claim's age and the mean by Little's law (claims divided by throughput).
 */
export function limitByOthers({ now, trend, medianClaimedAt = -Infinity }: Facts): number {
  const meanMs = trend && trend.finished >= FEW ? (1_000 * trend.lanes * trend.seconds) / trend.finished : Infinity
  return HANG_FACTOR * Math.min(meanMs, now - medianClaimedAt)
}

/**
 * Returns the time without progress after which a handler counts as hanging, for when no typical processing time can be
 * measured. That happens if all handlers hang, or if the queue is nearly idle.
 */
function limitWithoutMeasure({ stats, trend }: Facts): number {
  if (!trend || trend.finished >= FEW) return Infinity
  return stats.ready > 0 && trend.finished === 0 ? MINUTE_MS : 5 * MINUTE_MS
}
