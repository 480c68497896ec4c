/**
 * Decides whether the workers of a queue have gone.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { Sample } from '../evidence.ts'
import { type Trend, trafficBetween } from '../trend.ts'
import { type Facts, LONG_WAIT_MS, WAIT_MS } from './facts.ts'

export const START_WORKER =
  'Start a worker for this queue, or check that your worker uses this store and this queue name.'

/** All that one sample can show. A worker that waits for its `rateLimit` looks the same. */
export function seemsAbandoned({ claimed, oldestReadyAgeMs }: QueueStats): boolean {
  return claimed === 0 && oldestReadyAgeMs >= WAIT_MS
}

/** No sample shows a consumer or a limit, or the last such sign is long ago, or the workers have just withdrawn their reports. */
export function isAbandoned({ now, stats, workersLeftAt }: Facts, { samples }: Trend): boolean {
  const lastSign = samples.findLastIndex(({ stats: then }: Sample, index) => {
    const isHeld = then.ready > 0 && then.limited === then.ready
    // A failed attempt changes no total.
    const next = samples[index + 1]?.stats ?? stats
    const hasFailed = [next, stats].some(({ ready, delayed }) => then.ready > ready && then.delayed < delayed)
    return then.claimed > 0 || trafficBetween(then, stats).finished > 0 || hasFailed || isHeld
  })
  const haveJustLeft = now - Number(workersLeftAt) < 2 * LONG_WAIT_MS && lastSign < samples.length - 1
  return lastSign === -1 || haveJustLeft || now - (samples[lastSign + 1]?.at ?? now) >= LONG_WAIT_MS
}

/** Messages wait, and no worker claims or reports. The store still remembers failing keys then, but nobody probes those keys. */
export function hasNoWorker(facts: Facts): boolean {
  const { pipelines, stats, trend } = facts
  return (
    pipelines.length === 0 &&
    !stats.paused &&
    stats.oldestReadyAgeMs >= WAIT_MS &&
    trend !== undefined &&
    isAbandoned(facts, trend)
  )
}
