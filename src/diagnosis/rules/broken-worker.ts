/**
 * The diagnosis rule that reports `failing` when all calls of some workers fail while other workers succeed, as on a
 * misconfigured host. `findings.ts` calls it, and `workers.ts` identifies those workers.
 */
import type { Finding } from '../../contract/monitoring/finding.ts'
import { describeCause } from '../outage.ts'
import { age } from '../words.ts'
import { type Facts, listOf } from './facts.ts'
import { describeDead, findMassFailure, isOfFewWorkers } from './mass-failure.ts'

export function brokenWorker(facts: Facts): Finding | undefined {
  const { queue, now, stats, pipelines } = facts
  const broken = pipelines.flatMap(({ brokenWorkers }) => brokenWorkers)
  const [first] = broken
  if (!first) return undefined

  const names = listOf(
    broken.map(({ name }) => name),
    broken.length,
  )
  const [noun, target] = broken.length > 1 ? ['workers', 'those workers'] : ['worker', 'that worker']
  const trouble = `All calls of ${noun} ${names} have failed for ${age(first.since, now)}, while other workers succeed.`
  const fix = `Stop ${target}. No message is lost by that. Check the host, the network and the configuration.`
  if (!findMassFailure(facts) || !isOfFewWorkers(facts))
    return {
      code: 'failing',
      severity: 'warning',
      sentence: `${trouble} ${describeCause(first)}`,
      remedy: { text: fix },
    }

  // When only a few workers are broken, the rule `failingAll` does not raise its alarm "Nearly all calls fail". So this
  // finding must have the severity of an alarm instead.
  const { dead, requeue } = describeDead(stats)
  return {
    code: 'failing',
    severity: 'alarm',
    sentence: `${trouble} The messages use up their attempts.${dead} ${describeCause(first)}`,
    remedy: { text: `${fix}${requeue}`, action: { verb: 'dead', queue } },
  }
}
