/**
 * Measures how badly a workflow step is failing, as input for the severity rule in `failing-work.ts`.
 * `step-findings.ts` calls it. The store does not count the calls of a step, so runs are counted instead: a run that
 * waits to retry the step is a failure, and a run that got past the step is a success.
 */
import type { LatestWork } from '../contract/monitoring/report.ts'
import { LATEST } from '../engine/observe/outcomes.ts'
import { looksLikeBug } from '../engine/recovery/symptoms/stored-errors.ts'
import type { ListedRun } from '../workflow/listing/list-reader.ts'
import { indexedRuns, readInstants, sortKeyOf } from '../workflow/listing/run-index.ts'
import type { StepTrouble } from '../workflow/reading/step-troubles.ts'
import type { Records } from '../workflow/records.ts'
import type { FailingWork } from './failing-work.ts'
import { FEW, MANY } from './rules/facts.ts'
import { byStart, distinct, type Held, readHeld, sampleRuns } from './run-samples.ts'
import { MINUTE_MS } from './words.ts'

export type Retry = Held & Extract<StepTrouble, { readonly kind: 'retry' }>

/**
 * Measures the failures of steps that share one queue. `retries` must be sorted by run start, oldest first. `open`
 * holds the open runs that the diagnosis has already read.
 */
export async function measureRetries(
  records: Records,
  retries: readonly Retry[],
  open: readonly ListedRun[],
  error: string,
): Promise<FailingWork> {
  const waiting = retries.reduce((sum, { inputs }) => sum + (inputs?.failed ?? 1), 0)
  const persistent = retries.filter(({ failures }) => failures >= FEW).length
  const isBug = looksLikeBug(error)
  const since = Date.now() - MINUTE_MS
  return {
    waiting,
    persistent,
    isBug,
    latest: waiting >= FEW || isBug ? await readLatest(records, retries, open) : { failed: 0, succeeded: 0 },
    successesPerMinute: persistent >= MANY ? (await readInstants(records, 'done', since, persistent)).length : 0,
  }
}

/**
 * Counts failures and successes among the latest runs. A run may sleep for a long time before and after the step, so
 * the newest runs may not have reached the step. This therefore also reads the runs that started just before the newest
 * failing run.
 */
async function readLatest(records: Records, known: readonly Retry[], open: readonly ListedRun[]): Promise<LatestWork> {
  const newest = known.at(-1) as Retry
  const read = (state: 'running' | 'done', from?: number) =>
    sampleRuns(records, (reader) => indexedRuns(reader, { state }, from))
  const [neighbours, done] = await Promise.all([read('running', sortKeyOf(newest.run.record)), read('done')])
  const found = (await readHeld(records, neighbours.runs)).filter(
    (each): each is Retry => each.kind === 'retry' && each.queue === newest.queue,
  )
  const failing = Map.groupBy(
    new Map([...known, ...found].map((each) => [JSON.stringify([each.run.id, each.step]), each])).values(),
    ({ run }) => run.id,
  )

  const index = newest.run.record.steps.find(({ name }) => name === newest.step)?.index ?? 0
  const startOf = ({ record }: ListedRun): number => record.startedAt ?? 0
  const [firstAt, lastAt] = [startOf((known[0] as Retry).run), startOf(newest.run)]
  const hasSucceeded = (run: ListedRun): boolean => {
    const { state, steps } = run.record
    // Count a run that is still in the step as a success if it started between two failing runs. Runs are served in
    // order, so its call must have begun too. It has not failed, and a successful call may simply take longer than a
    // failing one.
    const isBetween = startOf(run) > firstAt && startOf(run) < lastAt
    return state === 'done' || steps.some((step) => step.index > index || (step.index === index && isBetween))
  }
  const runs = distinct([{ runs: [...open, ...known.map(({ run }) => run)] }, neighbours, done])
    .filter((run) => failing.has(run.id) || hasSucceeded(run))
    .sort((one, other) => byStart(one, other) || Number(failing.has(other.id)) - Number(failing.has(one.id)))
    .slice(-LATEST)
  const latest = runs.slice(
    Math.max(
      0,
      runs.findIndex(({ id }) => failing.has(id)),
    ),
  )
  const works = latest.flatMap(({ id }) => failing.get(id)?.map(({ inputs = FAILURE }) => inputs) ?? SUCCESS)
  return works.reduce((sum, each) => ({ failed: sum.failed + each.failed, succeeded: sum.succeeded + each.succeeded }))
}

const FAILURE: LatestWork = { failed: 1, succeeded: 0 }
const SUCCESS: LatestWork = { failed: 0, succeeded: 1 }
