/**
 * Finds the claims that take far too long, and show no progress.
 */
import type { SeenClaim } from '../evidence.ts'
import { MINUTE_MS } from '../words.ts'
import { type Facts, FEW } from './facts.ts'

/** A claim is quiet when it is so many times as old as the others, and older than `MIN_MS`. */
export const HANG_FACTOR = 10
const MIN_MS = 15_000

/** The oldest comes first. */
export function quietClaims(facts: Facts): SeenClaim[] {
  const limitMs = Math.max(MIN_MS, Math.min(limitByOthers(facts), limitWithoutMeasure(facts)))
  return facts.claims.filter(
    ({ quietSince, waitsUntil = quietSince }) => facts.now - Math.max(quietSince, waitsUntil) >= limitMs,
  )
}

/** By Little's law, the time that other messages take is the number at work divided by the rate of their ends. */
export function limitByOthers({ now, trend, medianClaimedAt = -Infinity }: Facts): number {
  const meanMs = trend && trend.finished >= FEW ? (1_000 * trend.lanes * trend.seconds) / trend.finished : Infinity
  return HANG_FACTOR * Math.min(meanMs, now - medianClaimedAt)
}

/** When all lanes hang, or the queue is quiet, no other message gives a measure. */
function limitWithoutMeasure({ stats, trend }: Facts): number {
  if (!trend || trend.finished >= FEW) return Infinity
  return stats.ready > 0 && trend.finished === 0 ? MINUTE_MS : 5 * MINUTE_MS
}
