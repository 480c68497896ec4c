/**
 * Adjusts a queue's counters for the diagnosis, so that some ready messages count as delayed: those whose key is
 * waiting for a service outage to end, or is paused by a `RetryAfter`. More workers would not process these messages.
 * Counting them as backlog could suggest an overload that does not exist, or hide a real one. `findings.ts` and
 * `load.ts` make this adjustment before they judge a backlog.
 */
import type { Sample } from '../evidence.ts'
import { trendOf } from '../trend.ts'
import { hasNoWorker } from './abandoned.ts'
import type { Facts } from './facts.ts'

/**
 * A backlog counts only if this many consecutive samples show it. A failing key is briefly unblocked whenever a worker
 * tests its service, and its messages then look like an ordinary backlog.
 */
const STEADY_SAMPLES = 5

export function ofHealthyKeys(facts: Facts): Facts {
  const { settings, hold, failingKeys, trend } = facts
  const isKeyCooling = hold?.limit === 'retryAfter' && hold.key !== undefined
  if (!trend || !settings.perKey || facts.stats.paused || !(failingKeys || isKeyCooling) || hasNoWorker(facts))
    return facts
  const samples = trend.samples.map((sample) => withoutHeldKeys(sample, facts))
  const { stats } = samples.at(-1) as Sample
  const backlog = Math.min(...samples.slice(-STEADY_SAMPLES).map((each) => each.stats.ready))
  // The store reports only the oldest message across all keys, so estimate the wait of the healthy keys by Little's
  // law.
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
