/**
 * Decides whether nearly all calls fail and use up attempts, as after an expired API key or a bad deploy. Millrace
 * cannot distinguish that from a flood of bad messages. So the rules in `failing.ts` only raise an alarm, and a person
 * must decide what to do.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import { type Counts, healthOf } from '../../engine/reports/health.ts'
import type { Failures } from '../failures.ts'
import { countIs, MINUTE_MS } from '../words.ts'
import { type Facts, FEW, MOST, successesOf } from './facts.ts'

/**
 * Returns the sample of failures that best shows the cause (recent dead letters or retries), or `undefined` if there is
 * no mass failure.
 */
export function findMassFailure(facts: Facts): Failures | undefined {
  const { now, stats, retries, deaths, pipelines } = facts
  const died = deaths && now - deaths.at < MINUTE_MS ? deaths.countInMinute : 0
  const failures = died > (retries?.count ?? 0) ? deaths : retries
  if (!failures || stats.paused || died + (retries?.count ?? 0) < FEW || isOfOneKey(failures)) return undefined
  const steps = pipelines.flatMap(({ details }) => details)
  // During an outage, a worker's report does not say how many failures used an attempt. Check the queue's counters too
  // in that case, and when there are no reports.
  const counts = steps.length === 0 || steps.some(({ outage }) => outage) ? [...steps, countsOf(facts)] : steps
  return counts.some((each) => healthOf(each) === 'all-fail') ? failures : undefined
}

/**
 * Whether some workers are broken, but at most half of them. Pausing the queue would then stop the healthy workers
 * needlessly.
 */
export function isOfFewWorkers({ pipelines }: Facts): boolean {
  return pipelines.some(({ workers, brokenWorkers: { length } }) => length > 0 && 2 * length <= workers)
}

/**
 * Returns two sentences about the queue's dead letters: `dead` to append to a finding, and `requeue` to append to its
 * advice. Both are `''` if there are no dead letters.
 */
export function describeDead({ dead }: QueueStats): Record<'dead' | 'requeue', string> {
  if (dead === 0) return { dead: '', requeue: '' }
  return { dead: ` ${countIs(dead, 'message')} dead.`, requeue: ' Then requeue the dead letters.' }
}

export function isOfOneKey({ key, countOfKey, count }: Failures): boolean {
  return key !== undefined && countOfKey >= Math.max(FEW, MOST * count)
}

/**
 * Converts the queue's counters to the counts of successful and failed calls that a worker would report, so that the
 * same function, `healthOf`, can judge both.
 */
function countsOf(facts: Facts): Counts {
  const failed = facts.trend?.failed ?? 0
  return { succeeded: successesOf(facts), failed, failedInARow: failed, newFailures: failed }
}
