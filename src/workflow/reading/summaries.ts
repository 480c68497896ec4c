/**
 * Builds the `RunSummary` of each listed run, for `workflow.list()` and the dashboard. It also applies the filters
 * `outage` and `heldBy`, which the index cannot answer, because they require reading the messages of the runs' steps.
 */
import type { Codec } from '../../contract/codecs/codec.ts'
import { instantOf, type ListedRun, type ListReader, RECORDS_PER_READ } from '../listing/list-reader.ts'
import { fits, listRuns, mergeSorted, type RunFilter, runsOutOfOutage } from '../listing/run-index.ts'
import { fitsHoldUp, heldByOf, troublesOfClosures, waitingForValue } from './hold-ups.ts'
import { type RunSummary, summaryOf } from './status.ts'
import { readStepTroubles, type StepTrouble, withoutWorker } from './step-troubles.ts'

export type ShownRun = ListedRun & { readonly summary: RunSummary }

type Runs = AsyncIterable<ListedRun> | Iterable<ListedRun>

/**
 * Yields the runs that match the filter, newest first.
 *
 * The index knows only the outages of `run.do` callbacks, so the `outage` filter must also examine all other open runs.
 * If the listing has a limit on its work, those runs come last, because examining them could exhaust the limit. The
 * runs in `likely` come first, so that they are found before the limit is reached.
 */
export async function* listSummaries(
  reader: ListReader,
  filter: RunFilter,
  codec?: Codec<unknown>,
  likely: readonly ListedRun[] = [],
): AsyncGenerator<ShownRun, undefined> {
  const summariesOf = (runs: Runs) => withSummaries(reader, runs, filter, codec)
  if (!filter.outage && !filter.heldBy) return yield* summariesOf(listRuns(reader, filter))
  const sources = [summariesOf(listRuns(reader, { ...filter, limit: undefined }))]
  if (filter.outage) sources.push(summariesOf(runsOutOfOutage(reader, filter)))
  const first = summariesOf(likely.filter((run) => fits(run, filter)))
  const shown = new Set<string>()
  for (const runs of reader.budget ? [first, ...sources] : [mergeSorted(sources, ({ record }) => -instantOf(record))])
    for await (const run of runs) {
      if (shown.has(run.id)) continue
      yield run
      shown.add(run.id)
      if (shown.size === filter.limit) return
    }
}

async function* withSummaries(
  reader: ListReader,
  runs: Runs,
  filter: RunFilter,
  codec?: Codec<unknown>,
): AsyncGenerator<ShownRun, undefined> {
  const batch: ListedRun[] = []
  for await (const run of runs)
    if (batch.push(run) === RECORDS_PER_READ) yield* await summarize(reader, batch.splice(0), filter, codec)
  yield* await summarize(reader, batch, filter, codec)
}

/**
 * Builds the summaries of a batch of runs, reading their steps in parallel. Leaves out the runs whose steps do not
 * match the filter.
 */
export async function summarize(
  { records }: ListReader,
  runs: readonly ListedRun[],
  filter: RunFilter,
  codec?: Codec<unknown>,
): Promise<ShownRun[]> {
  const { heldBy, heldIn, outage } = filter
  const chosen = heldBy === 'value' ? await waitingForValue(records, runs) : runs
  const troubles = await readStepTroubles(records, chosen)
  const needsTrouble = heldBy !== undefined && heldBy !== 'value' && heldBy !== 'turn'
  const wantsUntaken = (heldBy === 'any' || heldBy === 'no-worker') && (heldIn ?? records.name) === records.name
  const untaken = wantsUntaken ? await withoutWorker(records, chosen) : []
  return chosen.flatMap((run, at) => {
    const summary = summaryOf(run.id, run.record, troubles[at], codec)
    if ((outage && !summary.outage) || (heldBy === 'turn' && summary.queued?.reason !== 'turn')) return []
    if (!needsTrouble) return { ...run, summary }
    if (untaken.includes(run))
      return { ...run, summary: { ...summary, heldUp: { by: 'no-worker', step: '', queue: records.name } } }
    const trouble = [...troublesOfClosures(records, run), ...(troubles[at] ?? [])].find((each) =>
      fitsHoldUp(each, filter),
    )
    return trouble ? { ...run, summary: { ...summary, heldUp: shownOf(trouble) } } : []
  })
}

function shownOf(trouble: StepTrouble): NonNullable<RunSummary['heldUp']> {
  return { by: heldByOf(trouble) ?? 'any', step: trouble.step, queue: trouble.queue }
}
