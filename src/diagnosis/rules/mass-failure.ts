/**
 * Decides whether nearly all calls fail and use up attempts, as after an expired key or a bad deploy. No rule can tell that from many bad
 * messages, so only an operator can save the backlog.
 */
import type { QueueStats } from '../../contract/driver.js'
import type { StepDetails } from '../../contract/report.js'
import type { Failures } from '../failures.js'
import { countIs, MINUTE_MS } from '../words.js'
import { type Facts, FEW, MANY, MOST, successesOf } from './facts.js'
import { findOutage } from './outage.js'

/** Returns the failures that name the cause. */
export function findMassFailure(facts: Facts): Failures | undefined {
  const { now, stats, retries, deaths, pipelines } = facts
  const died = deaths && now - deaths.at < MINUTE_MS ? deaths.countInMinute : 0
  const failures = died > (retries?.count ?? 0) ? deaths : retries
  // During an outage all calls fail too, but hardly any failure counts.
  const minimum = findOutage(facts) ? MANY : FEW
  if (!failures || stats.paused || died + (retries?.count ?? 0) < minimum || isOfOneKey(failures)) return undefined
  const steps = pipelines.flatMap(({ details }) => details)
  return (steps.length > 0 ? steps.some(failsByReport) : failsByCounts(facts)) ? failures : undefined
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

function failsByReport({ succeeded, failed, failedInARow }: StepDetails): boolean {
  return succeeded === 0 ? failedInARow >= MANY : failed >= MANY * succeeded
}

/** Retries may have waited for hours beside slow, healthy calls. So their number must also change. */
function failsByCounts(facts: Facts): boolean {
  const { stats, trend, retries } = facts
  const isRetrying = trend?.samples.some((each) => each.stats.delayed !== stats.delayed)
  const failed = (trend?.died ?? 0) + (isRetrying ? (retries?.count ?? 0) : 0)
  return failed >= MANY * Math.max(1, successesOf(facts))
}
