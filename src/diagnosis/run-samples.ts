/**
 * Reads bounded samples of a workflow's runs, so that diagnosing a large workflow stays cheap. Each sample says whether
 * it is complete. `workflow-findings.ts` is the main caller.
 */

import type { WorkflowFinding } from '../contract/monitoring/finding.ts'
import type { RunChoice } from '../contract/monitoring/run-choice.ts'
import { type ListedRun, ListReader, runsIn } from '../workflow/listing/list-reader.ts'
import { type Band, listRuns, MAX_COUNTED, readInstants } from '../workflow/listing/run-index.ts'
import { runsWithMarker } from '../workflow/listing/unindexed.ts'
import { troublesOfClosures } from '../workflow/reading/hold-ups.ts'
import { readStepTroubles, type StepTrouble } from '../workflow/reading/step-troubles.ts'
import type { Records } from '../workflow/records.ts'
import { MAX_CHECK_DELAY_MS } from '../workflow/steps/checks.ts'
import { INDEXED_MARKER_MS, UNINDEXED_MARKER_MS } from '../workflow/stored/record.ts'
import { hasEffects } from '../workflow/stored/step.ts'
import { amount, MINUTE_MS } from './words.ts'

const MAX_SAMPLED_RUNS = 50
const NEWEST_RUNS = 10
const MAX_SAMPLED_MESSAGES = 80
/**
 * The number of runs due within an hour that a diagnosis reads. If there are more, the workflow gets the note
 * `unchecked`. @limit The dashboard
 */
const MAX_DUE_RECORDS = 1_000
const MAX_SAMPLED_BYTES = 4 * 1024 * 1024

export interface RunSample {
  readonly runs: readonly ListedRun[]
  /** `true` if the sample contains all matching runs. */
  readonly isWhole: boolean
}

export type Held = StepTrouble & { readonly run: ListedRun }

type RunCount = Pick<RunSample, 'isWhole'> & { readonly count: number }

function readerOf(records: Records, maxMessages: number): ListReader {
  const left = { messages: maxMessages, bytes: MAX_SAMPLED_BYTES }
  return new ListReader(records, {
    get isSpent(): boolean {
      return left.messages <= 0 || left.bytes <= 0
    },
    spend(messages): void {
      left.messages -= messages.length
      for (const { bytes } of messages) left.bytes -= bytes?.byteLength ?? 0
    },
  })
}

/** Reads the first runs of a listing. It stops at the sample size, or at the first run that `isWanted` rejects. */
export async function sampleRuns(
  records: Records,
  list: (reader: ListReader) => AsyncIterable<ListedRun>,
  isWanted: (run: ListedRun) => boolean = () => true,
): Promise<RunSample> {
  const reader = readerOf(records, MAX_SAMPLED_MESSAGES)
  const runs: ListedRun[] = []
  for await (const run of list(reader)) {
    if (!isWanted(run)) break
    if (runs.push(run) === MAX_SAMPLED_RUNS) return { runs, isWhole: false }
  }
  return { runs, isWhole: !reader.isCut }
}

/**
 * Samples the oldest open runs, which have waited longest. If there are more, it adds the newest, so that many old
 * sleeping runs cannot hide a recent problem.
 */
export async function sampleOpenRuns(records: Records): Promise<RunSample> {
  const samples = await Promise.all(
    [UNINDEXED_MARKER_MS, INDEXED_MARKER_MS].map((delayMs) =>
      sampleRuns(records, (reader) => runsWithMarker(reader, delayMs)),
    ),
  )
  const isWhole = samples.every((sample) => sample.isWhole)
  if (!isWhole) samples.push(await sampleRuns(records, (reader) => listRuns(reader, { state: 'running' })))
  return { runs: distinct(samples), isWhole }
}

/**
 * Extends a sample of open runs with the runs that have a step in another queue, or a `run.do` callback that waits for
 * a retry. Such a run wakes up periodically to check its messages, so searching by due time finds it among any number
 * of sleeping runs.
 */
export async function sampleRunsWithSteps(records: Records, open: RunSample): Promise<RunSample> {
  if (open.isWhole) return open
  const dueBefore = Math.ceil(records.queue.clock.now()) + MAX_CHECK_DELAY_MS + MINUTE_MS
  const reader = readerOf(records, MAX_DUE_RECORDS)
  const runs: ListedRun[] = []
  for await (const page of reader.pages({ dueFrom: 0, dueBefore }))
    runs.push(...runsIn(page).filter(({ record }) => record.steps.some(hasEffects)))
  return { runs: distinct([open, { runs }]), isWhole: !reader.isCut }
}

/**
 * Reduces a sample to the oldest and the newest runs for each queue to which their steps have sent messages, because
 * examining each such step costs a read. `runs` must be sorted oldest first.
 */
export function spreadOverQueues(runs: readonly ListedRun[]): RunSample {
  const byQueues = Map.groupBy(runs, ({ record }) => record.steps.flatMap(({ queue }) => queue || []).join())
  byQueues.delete('')
  const skipped = new Set(byQueues.values().flatMap((alike) => alike.slice(MAX_SAMPLED_RUNS, -NEWEST_RUNS)))
  return { runs: runs.filter((run) => !skipped.has(run)), isWhole: skipped.size === 0 }
}

/** Reads what holds up each open step of these runs, in the order of the runs. */
export async function readHeld(records: Records, runs: readonly ListedRun[]): Promise<Held[]> {
  const troubles = await readStepTroubles(records, runs)
  return runs.flatMap((run, at) =>
    [...troublesOfClosures(records, run), ...(troubles[at] ?? [])].map((trouble) => ({ ...trouble, run })),
  )
}

export function distinct(samples: readonly Pick<RunSample, 'runs'>[]): ListedRun[] {
  return [...new Map(samples.flatMap(({ runs }) => runs).map((run) => [run.id, run])).values()]
}

/**
 * Counts the runs that a sample stands for. If the sample is full, it counts the entries of the index, so that a
 * finding does not say "at least 50" next to a list of 905 runs.
 */
export async function countAll(
  records: Records,
  { runs, isWhole }: RunSample,
  band: Band,
  since?: number,
): Promise<RunCount> {
  const count = runs.length < MAX_SAMPLED_RUNS ? 0 : (await readInstants(records, band, since)).length
  return count < runs.length ? { count: runs.length, isWhole } : { count, isWhole: count < MAX_COUNTED }
}

export function byStart(a: ListedRun, b: ListedRun): number {
  return (a.record.startedAt ?? 0) - (b.record.startedAt ?? 0)
}

/**
 * Prefixes a sentence about one run with the number of affected runs, and attaches the filter that lists them. Both are
 * omitted if exactly one run is affected.
 */
export function counting(
  { count, isWhole }: RunCount,
  predicate: string,
  sentence: string,
  runs: RunChoice,
): Pick<WorkflowFinding, 'sentence' | 'runs'> {
  if (count === 1) return isWhole ? { sentence } : { sentence, runs }
  return { sentence: `${isWhole ? '' : 'At least '}${amount(count)} runs ${predicate}. ${sentence}`, runs }
}
