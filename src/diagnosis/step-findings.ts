/**
 * Words what holds up the open steps of a workflow's runs: in the queues of their messages, or in their child runs.
 */

import type { Backend, QueueStats } from '../contract/driver/driver.ts'
import { FIX_THE_BUG } from '../contract/errors/bugs.ts'
import type { WorkflowFinding } from '../contract/monitoring/finding.ts'
import { WORKFLOW } from '../contract/reserved/names.ts'
import { describeName } from '../contract/text/safe-text.ts'
import { looksLikeBug } from '../engine/recovery/symptoms/stored-errors.ts'
import { readStepTroubles, type StepTrouble } from '../workflow/reading/step-troubles.ts'
import type { Records } from '../workflow/records.ts'
import { unlessForbidden } from './dead/routed.ts'
import { headlineOf } from './errors.ts'
import { onDriver } from './open.ts'
import { readPipelines } from './pipelines.ts'
import { FEW } from './rules/facts.ts'
import { byStart, othersOf, type RunSample } from './run-samples.ts'
import { trafficBetween } from './trend.ts'
import { partlyRead, unreadable } from './unchecked.ts'
import { age, count, duration, MINUTE_MS } from './words.ts'

const OUTAGE = { predicate: 'wait out an outage', wait: 'has been in an outage', cure: 'Bring the service back.' }
const BUG = { predicate: 'wait for a fix', wait: 'has had a bug', cure: FIX_THE_BUG }

type Held = StepTrouble & { readonly id: string }

/** A bug and an outage have different cures. */
export function wordsOfOutage(isBug: boolean | undefined): typeof OUTAGE {
  return isBug ? BUG : OUTAGE
}

/** Gives one finding for each kind of trouble in each queue, and names the oldest run that has it. */
export async function findStepTroubles(records: Records, sample: RunSample): Promise<WorkflowFinding[]> {
  const oldestFirst = sample.runs.toSorted(byStart)
  const troubles = await readStepTroubles(records, oldestFirst)
  const held = oldestFirst.flatMap(({ id }, at) => troubles[at]?.map((each) => ({ ...each, id })) ?? [])
  const groups = Map.groupBy(held, (each) =>
    JSON.stringify([each.kind, each.queue, each.kind === 'outage' && looksLikeBug(each.error)]),
  )
  const findings = groups.values().map(async (group) => {
    const [first] = group as [Held]
    const runs = { count: new Set(group.map(({ id }) => id)).size, isWhole: sample.isWhole }
    if (first.kind === 'retry' && Math.max(runs.count, first.failures) < FEW) return []
    if (first.kind === 'untaken' && (await hasWorker(records.queue.backend, first.queue, first.stats))) return []
    return [describe(records.name.slice(WORKFLOW.length), first, (predicate) => othersOf(runs, predicate))]
  })
  const gap = sample.isWhole ? [] : [partlyRead('The runs with open steps', 'Look at the queues of their steps too.')]
  return [...(await Promise.all(findings)).flat(), ...gap]
}

function describe(workflow: string, held: Held, others: (predicate: string) => string): WorkflowFinding {
  const { id, queue } = held
  const step = `Step ${describeName(held.step)} of run ${describeName(id)}`
  const place = queue.startsWith(WORKFLOW)
    ? `workflow ${describeName(queue.slice(WORKFLOW.length))}`
    : `queue ${describeName(queue)}`
  const warning = (code: WorkflowFinding['code'], predicate: string, rest: string, text: string): WorkflowFinding => ({
    code,
    severity: 'warning',
    sentence: `${others(predicate)}${step} ${rest}`,
    remedy: { text, action: { verb: 'why-run', workflow, id } },
  })
  const waitsFor = `wait for ${place}`
  switch (held.kind) {
    case 'outage': {
      const { predicate, wait, cure } = wordsOfOutage(looksLikeBug(held.error))
      const rest = `${wait} for ${age(held.since)}, in ${place}: ${headlineOf(held.error)}`
      return warning('failing', predicate, rest, `${cure} The runs then go on by themselves.`)
    }
    case 'retry': {
      const rest = `has failed ${count(held.failures, 'time')} in ${place}: ${headlineOf(held.error)}`
      return warning('failing', 'wait for a retry', rest, 'Fix the cause before the attempts run out.')
    }
    case 'blocked':
      return warning(
        'stuck',
        waitsFor,
        `waits for a blocked run of ${place}: ${headlineOf(held.error)}`,
        'Repair the cause.',
      )
    case 'paused':
      return warning('stuck', waitsFor, `waits, because ${place} is paused.`, `Resume ${place}.`)
    case 'quiet': {
      const rest = `has been at work in ${place} for ${age(held.since)}, without progress.`
      const text = 'If its handler hangs, set a timeoutMs. If the work is just slow, report its progress.'
      return { ...warning('stuck', 'wait for a long call', rest, text), severity: 'note' }
    }
    case 'untaken': {
      const ms = held.stats.oldestReadyAgeMs
      const rest = `waits, because no worker has taken the work of ${place} for ${duration(ms)}.`
      const finding = warning('no-consumer', waitsFor, rest, `Start a worker for ${place}.`)
      return ms < MINUTE_MS ? finding : { ...finding, severity: 'alarm' }
    }
    case 'unreadable':
      return unreadable(`The steps in ${place}`, held.cause)
  }
}

/** A busy worker may have been between two claims, and one that reports may claim nothing on purpose. */
async function hasWorker(backend: Backend, queue: string, before: QueueStats): Promise<boolean> {
  if ((await unlessForbidden(readPipelines(backend, queue)))?.length) return true
  const after = await onDriver(backend, queue, (driver) => driver.stats())
  return after.claimed > 0 || trafficBetween(before, after).finished > 0
}
