/**
 * Finds the troubles of a workflow. It reads a sample of the runs, so the cost does not grow with their number.
 */
import type { Backend, QueueDriver, QueueStats } from '../contract/driver.js'
import type { WorkflowFinding } from '../contract/finding.js'
import { WORKFLOW } from '../contract/names.js'
import { describeName } from '../contract/safe-text.js'
import { CANCELS, SWEEPS, sentId } from '../workflow/runs/record.js'
import { isOver } from '../workflow/steps/step.js'
import { firstLine } from './errors.js'
import { onDriver } from './open.js'
import { LATELY_MS, type RunSample, recordIn, type SampledRun, sampleRuns } from './run-sample.js'
import { age, ago, duration } from './words.js'

/** A live worker takes a turn much sooner. */
const UNTAKEN_MS = 5_000
const READY_SAMPLE = 20

/** Fulfils with the troubles of a workflow, the gravest first. A run that sleeps or works is healthy. Changes nothing. */
export function diagnoseWorkflow(backend: Backend, name: string): Promise<WorkflowFinding[]> {
  return onDriver(backend, WORKFLOW + name, async (driver) => {
    const stats = await driver.stats()
    const sample = stats.delayed > 0 ? await sampleRuns(driver) : { runs: [], isWhole: true }
    const [noWorker, waiting] = await Promise.all([findNoWorker(driver, stats), findWaiting(driver, name, sample)])
    return [noWorker, findBlocked(name, sample), findFailed(name, sample), waiting].filter((each) => each !== undefined)
  })
}

async function findNoWorker(driver: QueueDriver, before: QueueStats): Promise<WorkflowFinding | undefined> {
  if (before.claimed > 0 || before.oldestReadyAgeMs < UNTAKEN_MS) return undefined
  const { items, next } = await driver.list('ready', { limit: READY_SAMPLE })
  // The clean-up after the end of a run can wait.
  const turn = items.find(({ id, key, bytes }) => !id.startsWith(SWEEPS) && !(id === key && recordIn(bytes).end))
  if (!turn && next === undefined) return undefined
  // A busy worker may have been between two claims.
  const after = await driver.stats()
  if (after.claimed > 0 || endsOf(after) > endsOf(before)) return undefined
  const run = turn?.key === undefined ? '' : ` Run ${describeName(turn.key)} waits for one.`
  return {
    code: 'no-consumer',
    severity: 'alarm',
    sentence: `No worker has taken the work of this workflow for ${duration(before.oldestReadyAgeMs)}.${run}`,
    remedy: { text: 'Start a worker for this workflow.' },
  }
}

function endsOf({ ackedTotal, forwardedTotal }: QueueStats): number {
  return ackedTotal + forwardedTotal
}

function findBlocked(workflow: string, sample: RunSample): WorkflowFinding | undefined {
  const blocked = sample.runs.filter(({ record }) => !record.end && record.error !== undefined).sort(byStart)
  if (!blocked[0]) return undefined
  const { id, record } = blocked[0]
  const others = othersOf(blocked.length, sample, 'are blocked')
  return {
    code: 'stuck',
    severity: 'alarm',
    sentence: `${others}Run ${describeName(id)} cannot go on: ${firstLine(record.error ?? '')}`,
    remedy: { text: 'Repair the cause. Look at the run.', action: { verb: 'why-run', workflow, id } },
  }
}

function findFailed(workflow: string, sample: RunSample): WorkflowFinding | undefined {
  const failed = sample.runs
    .flatMap(({ id, record: { end, endedAt = 0 } }) => (end?.state === 'failed' ? { id, endedAt, ...end } : []))
    .filter(({ endedAt }) => endedAt > Date.now() - LATELY_MS)
    .sort((a, b) => b.endedAt - a.endedAt)
  if (!failed[0]) return undefined
  const { id, endedAt, reason } = failed[0]
  const others = othersOf(failed.length, sample, `have failed in the last ${duration(LATELY_MS)}`)
  return {
    code: 'failing',
    severity: 'warning',
    sentence: `${others}Run ${describeName(id)} failed ${ago(endedAt)}: ${firstLine(reason)}`,
    remedy: { text: 'Look at the run.', action: { verb: 'why-run', workflow, id } },
  }
}

async function findWaiting(
  driver: QueueDriver,
  workflow: string,
  sample: RunSample,
): Promise<WorkflowFinding | undefined> {
  const waits = sample.runs.toSorted(byStart).flatMap((run) => {
    const { end, error, steps } = run.record
    const step = end || error !== undefined ? undefined : steps.find((each) => each.kind === 'wait' && !isOver(each))
    return step ? { ...run, name: step.name } : []
  })
  if (waits.length === 0) return undefined
  // A run whose value or cancel is stored waits for a worker instead.
  const stored = (await driver.read?.(waits.flatMap(({ id, name }) => [sentId(id, name), CANCELS + id]))) ?? []
  const waiting = waits.filter((_, at) => !stored[2 * at] && !stored[2 * at + 1])
  if (!waiting[0]) return undefined
  const { id, name, record, turnAt = (await driver.inspect?.(id))?.enqueuedAt } = waiting[0]
  // The record has no instant for the begin of a step. It is the last turn, unless another step or value has caused a later one.
  const hasSpare = record.received?.some((value) => !record.steps.some((each) => each.name === value))
  const bound =
    !hasSpare && record.steps.at(-1)?.name === name && record.steps.filter((each) => !isOver(each)).length === 1
  const time = turnAt === undefined ? '' : ` for ${bound ? '' : 'at least '}${age(turnAt)}`
  const others = othersOf(waiting.length, sample, 'wait for a value')
  return {
    code: 'waiting',
    severity: 'note',
    sentence: `${others}Run ${describeName(id)} has waited${time} for the value ${describeName(name)}.`,
    remedy: { text: 'Send the value.', action: { verb: 'send', workflow, id, name } },
  }
}

function byStart(a: SampledRun, b: SampledRun): number {
  return (a.record.startedAt ?? 0) - (b.record.startedAt ?? 0)
}

/** The sentence before the one that names a run. Empty if that run is the only one. */
function othersOf(count: number, { isWhole }: RunSample, predicate: string): string {
  return count === 1 ? '' : `${isWhole ? '' : 'At least '}${count} runs ${predicate}. `
}
