/**
 * Shows a queue as its healthy keys see it. The backlog of a key that fails or cools down is old, and grows however many workers there
 * are. It would fake an overload, or hide a real one. So here that backlog counts as delayed.
 */
import type { Sample } from '../evidence.ts'
import { trendOf } from '../trend.ts'
import { hasNoWorker } from './abandoned.ts'
import type { Facts } from './facts.ts'

/** A key opens for each probe, so a backlog counts only if this many samples in a row show it. */
const STEADY_SAMPLES = 5

export function ofHealthyKeys(facts: Facts): Facts {
  const { settings, hold, failingKeys, trend } = facts
  const isKeyCooling = hold?.limit === 'retryAfter' && hold.key !== undefined
  if (!trend || !settings.perKey || facts.stats.paused || !(failingKeys || isKeyCooling) || hasNoWorker(facts))
    return facts
  const samples = trend.samples.map((sample) => withoutHeldKeys(sample, facts))
  const { stats } = samples.at(-1) as Sample
  const backlog = Math.min(...samples.slice(-STEADY_SAMPLES).map((each) => each.stats.ready))
  // The store knows only the oldest message of all keys. Little's law estimates the wait of the healthy keys.
  const waitMs = (1_000 * backlog * trend.seconds) / Math.max(1, trend.finished)
  return {
    ...facts,
    hold: isKeyCooling ? undefined : hold,
    stats: { ...stats, oldestReadyAgeMs: Math.min(stats.oldestReadyAgeMs, waitMs) },
    trend: trendOf(samples),
  }
}

function withoutHeldKeys({ at, stats, failingBacklog }: Sample, { settings, hold, failingKeys }: Facts): Sample {
  const { ready, delayed, limited, largestKeys = [] } = stats
  const hasOtherLimit =
    settings.perKey?.concurrency || settings.rate || settings.limits.maxClaimed || hold?.limit === 'pause'
  const listed = largestKeys.filter((each) => failingKeys?.items.some(({ key }) => key === each.key))
  const ofFailing = failingBacklog || listed.reduce((sum, each) => sum + each.ready, 0)
  const held = Math.min(ready, Math.max(ofFailing, hasOtherLimit ? 0 : limited))
  const counts = { ready: ready - held, delayed: delayed + held, limited: Math.max(0, limited - held) }
  const healthy = largestKeys.filter((each) => each.ready <= counts.ready && !listed.includes(each))
  return { at, stats: { ...stats, ...counts, largestKeys: healthy } }
}
