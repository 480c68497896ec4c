/**
 * Decides whether a queue has lost its workers. The store does not register workers, so this is inferred from the
 * queue's counters. The backlog rules and the advice on a single message use it.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { Sample } from '../evidence.ts'
import { type Trend, trafficBetween } from '../trend.ts'
import { type Facts, LONG_WAIT_MS, WAIT_MS } from './facts.ts'

export const START_WORKER =
  'Start a worker for this queue, or check that your worker uses this store and this queue name.'

/**
 * Whether messages are waiting while none is claimed. A single sample cannot prove more than that, because a worker
 * that waits for its `rateLimit` looks the same.
 */
export function seemsAbandoned({ claimed, oldestReadyAgeMs }: QueueStats): boolean {
  return claimed === 0 && oldestReadyAgeMs >= WAIT_MS
}

/**
 * Whether the queue has no worker. It looks for the latest sample that shows a consumer at work, or a limit that would
 * explain the inactivity. Returns `true` if there is no such sample, if that sample is old, or if the workers have just
 * deleted their performance reports, as they do at a shutdown.
 */
export function isAbandoned({ now, stats, workersLeftAt }: Facts, { samples }: Trend): boolean {
  const lastSign = samples.findLastIndex(({ stats: then }: Sample, index) => {
    const isHeld = then.ready > 0 && then.limited === then.ready
    // A failed attempt changes no ack total, so detect it as a message that moved from ready to delayed.
    const next = samples[index + 1]?.stats ?? stats
    const hasFailed = [next, stats].some(({ ready, delayed }) => then.ready > ready && then.delayed < delayed)
    return then.claimed > 0 || trafficBetween(then, stats).finished > 0 || hasFailed || isHeld
  })
  const haveJustLeft = now - Number(workersLeftAt) < 2 * LONG_WAIT_MS && lastSign < samples.length - 1
  return lastSign === -1 || haveJustLeft || now - (samples[lastSign + 1]?.at ?? now) >= LONG_WAIT_MS
}

/**
 * Whether messages are waiting while no worker claims or publishes reports. The store still lists failing keys in that
 * case, but no worker tests whether those keys have recovered.
 */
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
