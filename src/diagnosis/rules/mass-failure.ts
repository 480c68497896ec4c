/**
 * Decides whether nearly all calls fail and use up attempts, as after an expired key or a bad deploy. No rule can tell that from many bad
 * messages, so an operator must decide.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import { type Counts, healthOf } from '../../engine/reports/health.ts'
import type { Failures } from '../failures.ts'
import { countIs, MINUTE_MS } from '../words.ts'
import { type Facts, FEW, MOST, successesOf } from './facts.ts'

/** Returns the failures that name the cause. */
export function findMassFailure(facts: Facts): Failures | undefined {
  const { now, stats, retries, deaths, pipelines } = facts
  const died = deaths && now - deaths.at < MINUTE_MS ? deaths.countInMinute : 0
  const failures = died > (retries?.count ?? 0) ? deaths : retries
  if (!failures || stats.paused || died + (retries?.count ?? 0) < FEW || isOfOneKey(failures)) return undefined
  const steps = pipelines.flatMap(({ details }) => details)
  // A report does not say how many failures beside an outage have cost an attempt.
  const counts = steps.length === 0 || steps.some(({ outage }) => outage) ? [...steps, countsOf(facts)] : steps
  return counts.some((each) => healthOf(each) === 'all-fail') ? failures : undefined
}

/** At most half of the workers are broken. A pause would then stop the healthy ones for nothing. */
export function isOfFewWorkers({ pipelines }: Facts): boolean {
  return pipelines.some(({ workers, brokenWorkers: { length } }) => length > 0 && 2 * length <= workers)
}

/** Two sentences to append, one to a finding and one to its remedy. */
export function describeDead({ dead }: QueueStats): Record<'dead' | 'requeue', string> {
  if (dead === 0) return { dead: '', requeue: '' }
  return { dead: ` ${countIs(dead, 'message')} dead.`, requeue: ' Then requeue the dead letters.' }
}

export function isOfOneKey({ key, countOfKey, count }: Failures): boolean {
  return key !== undefined && countOfKey >= Math.max(FEW, MOST * count)
}

/** The counters of the queue, as if it were one step. */
function countsOf(facts: Facts): Counts {
  const failed = facts.trend?.failed ?? 0
  return { succeeded: successesOf(facts), failed, failedInARow: failed, newFailures: failed }
}
