/**
 * Reads the samples of runs for the diagnosis of a workflow. Each sample has a bound, and says whether it is whole.
 */
import { type ListedRun, ListReader, runsIn } from '../workflow/listing/list-reader.ts'
import { type Band, listRuns, MAX_COUNTED, readInstants } from '../workflow/listing/run-index.ts'
import { runsWithMarker } from '../workflow/listing/unindexed.ts'
import type { Records } from '../workflow/records.ts'
import { MAX_CHECK_DELAY_MS } from '../workflow/steps/checks.ts'
import { INDEXED_MARKER_MS, UNINDEXED_MARKER_MS } from '../workflow/stored/record.ts'
import { amount, MINUTE_MS } from './words.ts'

const MAX_SAMPLED_RUNS = 50
const MAX_SAMPLED_MESSAGES = 80

export interface RunSample {
  readonly runs: readonly ListedRun[]
  /** The sample has all runs of its kind. */
  readonly isWhole: boolean
}

type RunCount = Pick<RunSample, 'isWhole'> & { readonly count: number }

/** Reads the first runs of a listing, as long as they are wanted. */
export async function sampleRuns(
  records: Records,
  list: (reader: ListReader) => AsyncIterable<ListedRun>,
  isWanted: (run: ListedRun) => boolean = () => true,
): Promise<RunSample> {
  let left = MAX_SAMPLED_MESSAGES
  const reader = new ListReader(records, {
    get isSpent(): boolean {
      return left <= 0
    },
    spend({ length }): void {
      left -= length
    },
  })
  const runs: ListedRun[] = []
  for await (const run of list(reader)) {
    if (!isWanted(run)) break
    if (runs.push(run) === MAX_SAMPLED_RUNS) return { runs, isWhole: false }
  }
  return { runs, isWhole: !reader.isCut }
}

/** The oldest open runs have waited longest. The newest show a wait behind many runs that sleep. */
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
 * Adds the runs that have a step in another queue to a sample of the open runs. Such a run checks its messages from time to time, so its
 * record is due soon. That finds it among any number of runs that sleep or wait for long.
 */
export async function sampleRunsWithSteps(records: Records, open: RunSample): Promise<RunSample> {
  if (open.isWhole) return open
  const dueBefore = Math.ceil(records.queue.clock.now()) + MAX_CHECK_DELAY_MS + MINUTE_MS
  const due = await sampleRuns(records, async function* (reader) {
    for await (const page of reader.pages({ dueFrom: 0, dueBefore })) yield* runsIn(page)
  })
  return { runs: distinct([open, due]), isWhole: due.isWhole }
}

export function distinct(samples: readonly RunSample[]): ListedRun[] {
  return [...new Map(samples.flatMap(({ runs }) => runs).map((run) => [run.id, run])).values()]
}

/** Counts the entries of the index if the sample is full. Otherwise "at least 50" would stand beside a list of 905 runs. */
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

/** The sentence before the one that names a run. Empty if that run is the only one. */
export function othersOf({ count, isWhole }: RunCount, predicate: string): string {
  return count === 1 ? '' : `${isWhole ? '' : 'At least '}${amount(count)} runs ${predicate}. `
}
