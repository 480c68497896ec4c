/**
 * The diagnosis rules for a queue with waiting messages. The function `backlog` reports the finding `no-consumer`,
 * `falling-behind` or `catching-up`. The function `standstill` reports messages that have waited for a long time, if no
 * other rule explains why. `findings.ts` calls both.
 */
import type { Finding } from '../../contract/monitoring/finding.ts'
import type { Sample } from '../evidence.ts'
import { type Traffic, type Trend, trafficBetween, trendOf } from '../trend.ts'
import { amount, count, countIs, duration, MINUTE_MS } from '../words.ts'
import { isAbandoned, START_WORKER } from './abandoned.ts'
import { findBlocker, isolationAdvice } from './blocker.ts'
import { type Facts, FEW, LONG_WAIT_MS, MANY, WAIT_MS, waiting } from './facts.ts'
import { describeLetters, keptLetters } from './failing.ts'
import { forecastOf } from './forecast.ts'
import { bottlenecksOf, findObstacle, reportedObstacle } from './obstacle.ts'
import { isStalledByOutage } from './outage.ts'

/**
 * The number of random arrivals has a standard deviation of about its square root. A backlog only counts as shrinking
 * if finished messages exceed arrivals by this many standard deviations.
 */
const DEVIATIONS = 3
/**
 * A caveat for the advice to add workers. Unless the workers publish performance reports, the diagnosis cannot see
 * limits inside a worker.
 */
const UNLESS_LIMITED =
  'That will not help if the workers are waiting for a rateLimit or a quota. Enable publishReports to find out.'

export function backlog(facts: Facts): Finding | undefined {
  const { stats, trend: whole } = facts
  if (!whole || stats.paused || stats.oldestReadyAgeMs < WAIT_MS || keptLetters(facts)) return undefined
  // During an outage a worker rarely claims, so the queue would wrongly look abandoned.
  if (isStalledByOutage(facts)) return undefined
  if (isAbandoned(facts, whole)) return noConsumer(facts)
  if (isHeldOnPurpose(facts, whole)) return undefined
  const trend = afterBurst(whole) ?? whole
  const { arrived, finished, lanes } = trend
  const isLong = stats.oldestReadyAgeMs >= LONG_WAIT_MS
  const noise = isLong ? 1 : Math.max(FEW, arrived / 10)
  // Failures also shrink a backlog, so do not report `catching-up` if most messages leave by failing.
  if (finished - arrived >= Math.max(noise, DEVIATIONS * Math.sqrt(arrived)))
    return findBlocker(facts)?.code === 'failing' || 2 * trend.died > finished ? undefined : catchingUp(facts, trend)
  const isGrowing = arrived - finished >= noise && finished + lanes > 0 && (isLong || isSteady(trend))
  return isGrowing ? fallingBehind(facts, trend) : undefined
}

/**
 * Reports an old backlog that no other rule has explained. That happens in two cases: killed workers keep their claims
 * until their leases expire, and when a backlog starts to shrink, its earlier growth cancels out the decline for a
 * moment.
 */
export function standstill(facts: Facts): Finding | undefined {
  const { stats, trend } = facts
  if (!trend || stats.oldestReadyAgeMs < LONG_WAIT_MS || isHeldOnPurpose(facts, trend)) return undefined
  const note = (code: Finding['code'], news: string, text: string): Finding => ({
    code,
    severity: 'note',
    sentence: `${news} ${waiting(stats)}`,
    remedy: { text },
  })
  const hasTurned = trend.samples.some((sample) => sample.stats.ready >= stats.ready + MANY)
  if (trend.finished > 0)
    return hasTurned ? note('catching-up', 'The backlog has begun to shrink.', 'Wait.') : undefined
  // A short observation cannot distinguish a standstill from slow handlers.
  if (1_000 * trend.seconds < LONG_WAIT_MS) return undefined
  const news = `No message has finished for ${duration(1_000 * trend.seconds)} or more.`
  return note('stuck', news, 'Check that the workers are alive. If the work is just slow, add workers.')
}

/**
 * If a single burst of arrivals (such as a workflow's `run.map`) caused the backlog, returns the trend since that burst
 * ended. A one-off burst is not a rate that the workers must keep up with. A burst that adds to an older backlog is not
 * excluded, because it may come from a periodic job.
 */
function afterBurst(trend: Trend): Trend | undefined {
  const { samples } = trend
  if ((samples[0] as Sample).stats.oldestReadyAgeMs >= LONG_WAIT_MS) return undefined
  const hasArrivals = intervalsOf(trend).map(({ arrived }) => arrived > 0)
  const end = hasArrivals.lastIndexOf(true) + 1
  const isOneBurst = end > 0 && hasArrivals.slice(hasArrivals.indexOf(true), end).every(Boolean)
  return isOneBurst ? trendOf(samples.slice(end)) : undefined
}

function intervalsOf({ samples }: Trend): Traffic[] {
  return samples.slice(1).map(({ stats }, index) => trafficBetween((samples[index] as Sample).stats, stats))
}

/**
 * Whether the backlog grew in at least half of the intervals between samples. A single burst makes it grow in only one.
 */
function isSteady(trend: Trend): boolean {
  const intervals = intervalsOf(trend)
  return 2 * intervals.filter(({ arrived, finished }) => arrived > finished).length >= intervals.length
}

function isHeldOnPurpose({ stats, settings, hold }: Facts, { samples }: Trend): boolean {
  // The details may show no limit because a rate limit has just let one message through. So check whether earlier
  // samples show messages that were held back.
  if (!hold) return settings.rate !== null && samples.some((each) => each.stats.limited > 0)
  if (hold.limit === 'rate') return true
  return stats.limited === stats.ready && (hold.limit === 'pause' || hold.limit === 'retryAfter')
}

/**
 * Builds the `no-consumer` finding. The advice quotes the workers' last report, if there is one, because that worker
 * may have died or may be claiming nothing on purpose.
 */
function noConsumer(facts: Facts): Finding {
  const { stats } = facts
  const obstacle = reportedObstacle(facts)
  return {
    code: 'no-consumer',
    severity: stats.oldestReadyAgeMs < MINUTE_MS ? 'warning' : 'alarm',
    sentence: `No worker takes messages from this queue. ${waiting(stats)} ${describeLetters(facts) ?? ''}`.trimEnd(),
    remedy: {
      text: obstacle ? `Start a worker if none is running. The last report says: ${obstacle}` : START_WORKER,
    },
  }
}

function fallingBehind(facts: Facts, { arrived, finished, seconds, lanes }: Trend): Finding {
  const { stats } = facts
  const obstacle = findObstacle(facts)
  // Without worker reports, count each claim as one concurrency slot. That overestimates a batching worker, which holds
  // many claims per slot.
  const workers = facts.pipelines.reduce((sum, each) => sum + each.workers, 0)
  const [unit, atWork] = workers > 0 ? ['worker', workers] : ['lane', Math.max(1, lanes)]
  const busy = Math.round(atWork)
  const needed = Math.max(busy + 1, Math.ceil((atWork * arrived) / finished))
  const [arrivals, finishes] = [amount(arrived / seconds), amount(finished / seconds)]
  const outlook =
    finished > 0
      ? `and ${finishes} ${finishes === '1' ? 'finishes' : 'finish'}. ${countIs(busy, unit)} at work${obstacle ? '' : `, and ${amount(needed)} would keep up`}`
      : `and none has finished for ${duration(1_000 * seconds)}. ${countIs(busy, unit)} at work`
  const moreWorkers = `Start more workers, or raise their concurrency. ${bottlenecksOf(facts)[0]?.sentence ?? UNLESS_LIMITED}`
  const waitMs = stats.oldestReadyAgeMs
  return {
    code: 'falling-behind',
    severity: waitMs < LONG_WAIT_MS ? 'note' : waitMs < 5 * MINUTE_MS ? 'warning' : 'alarm',
    sentence: `The queue falls behind: each second ${arrivals === '1' ? '1 message arrives' : `${arrivals} messages arrive`}, ${outlook}.`,
    remedy: { text: (obstacle ?? moreWorkers) + (finished > 0 ? '' : isolationAdvice(facts.claims, facts)) },
  }
}

function catchingUp(facts: Facts, trend: Trend): Finding {
  const obstacle = findObstacle(facts)
  return {
    code: 'catching-up',
    severity: 'note',
    sentence: `The backlog of ${count(facts.stats.ready, 'message')} shrinks, ${forecastOf(facts, trend)}.`,
    remedy: { text: findBlocker(facts)?.advice ?? (obstacle ? `Wait. ${obstacle}` : 'Wait, or start more workers.') },
  }
}
