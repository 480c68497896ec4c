/**
 * Lists runs as `workflow.list` and the dashboard show them.
 */
import type { Codec } from '../../contract/codecs/codec.ts'
import { instantOf, type ListedRun, type ListReader, RECORDS_PER_READ } from '../listing/list-reader.ts'
import { listRuns, mergeSorted, type RunFilter, runsOutOfOutage } from '../listing/run-index.ts'
import { type RunSummary, summaryOf } from './status.ts'
import { readStepTroubles } from './step-troubles.ts'

export type ShownRun = ListedRun & { readonly summary: RunSummary }

/**
 * Yields the runs that fit, newest first. The index knows only the outages of closures, so the filter `outage` also reads the other open
 * runs. Under a budget those come last, or they could use it up.
 */
export async function* listSummaries(
  reader: ListReader,
  filter: RunFilter,
  codec?: Codec<unknown>,
): AsyncGenerator<ShownRun, undefined> {
  const indexed = withSummaries(reader, listRuns(reader, filter), codec)
  if (!filter.outage) return yield* indexed
  const others = withSummaries(reader, runsOutOfOutage(reader, filter), codec)
  let left = filter.limit ?? Number.POSITIVE_INFINITY
  const sources = [indexed, others]
  for (const runs of reader.budget ? sources : [mergeSorted(sources, ({ record }) => -instantOf(record))])
    for await (const run of runs) {
      if (!run.summary.outage) continue
      yield run
      if (--left === 0) return
    }
}

async function* withSummaries(
  reader: ListReader,
  runs: AsyncIterable<ListedRun>,
  codec?: Codec<unknown>,
): AsyncGenerator<ShownRun, undefined> {
  const batch: ListedRun[] = []
  for await (const run of runs)
    if (batch.push(run) === RECORDS_PER_READ) yield* await summarize(reader, batch.splice(0), codec)
  yield* await summarize(reader, batch, codec)
}

/** Reads the steps of all runs at once. */
export async function summarize(
  { records }: ListReader,
  runs: readonly ListedRun[],
  codec?: Codec<unknown>,
): Promise<ShownRun[]> {
  const troubles = await readStepTroubles(records, runs)
  return runs.map((run, at) => ({ ...run, summary: summaryOf(run.id, run.record, troubles[at], codec) }))
}
