/**
 * Estimates when a shrinking backlog will be gone, for the `catching-up` finding of `backlog.ts`. A key that is limited
 * or stuck drains at its own speed, so it gets a separate estimate.
 */
import type { KeyBacklog } from '../../contract/driver/listings.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import type { Trend } from '../trend.ts'
import { amount, duration } from '../words.ts'
import { type Facts, mainKeyOf } from './facts.ts'
import { quietClaims } from './quiet-claims.ts'

/** Returns the end of a sentence about the backlog, such as `and will be gone in about 3 min`. */
export function forecastOf(facts: Facts, trend: Trend): string {
  const { stats } = facts
  const keys = (stats.largestKeys ?? []).filter((each) => hasOwnPace(each, facts))
  const standing = keys.find((each) => secondsFor(each, trend) === Infinity)
  if (standing)
    return `but the ${amount(standing.ready)} messages of key ${describeName(standing.key)} are not decreasing`
  const forAll = (stats.ready * trend.seconds) / (trend.finished - trend.arrived)
  // Use per-key estimates only if a limit holds messages back. Without a limit, a key gets more concurrency slots once
  // the other keys finish.
  const forKeys = stats.limited > 0 ? keys.map((each) => secondsFor(each, trend)) : []
  return `and will be gone in about ${duration(1_000 * Math.max(1, forAll, ...forKeys))}`
}

/**
 * Whether a key's backlog needs its own estimate of when it will be gone. That applies if the key has most of the
 * backlog, is held back by a limit, or has a hanging call. Any other key may only seem slow because keys are served
 * round-robin.
 */
function hasOwnPace({ key }: KeyBacklog, facts: Facts): boolean {
  return [mainKeyOf(facts.stats), facts.hold, ...quietClaims(facts)].some((each) => each?.key === key)
}

function secondsFor({ key, ready }: KeyBacklog, { samples, seconds }: Trend): number {
  const before = samples[0]?.stats.largestKeys?.find((each) => each.key === key)?.ready
  return before === undefined ? 0 : (ready * seconds) / Math.max(0, before - ready)
}
