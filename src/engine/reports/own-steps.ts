/**
 * Selects which steps of a pipeline go into the performance report that `report-publisher.ts` stores for each queue
 * that the pipeline reads.
 *
 * Usually each queue gets all steps. But if a `merge` reads many queues, each queue gets only the steps that its own
 * messages pass. Otherwise each of N queues would store the figures of all N sources.
 */
import type { StepDetails, StepReport } from '../../contract/monitoring/report.ts'
import type { Figures } from './judgement.ts'

const MAX_SOURCES_SHOWN = 8

/** The figures for each queue that the flow reads, by the name of that queue. */
export function figuresByQueue(figures: Figures): ReadonlyMap<string, Figures> {
  const sources = new Map<string, number[]>()
  for (const [index, { kind, name }] of figures.steps.entries())
    if (kind === 'source') sources.getOrInsert(name, []).push(index)
  const isWide = sources.size > MAX_SOURCES_SHOWN
  return new Map(sources.entries().map(([name, own]) => [name, isWide ? downstreamOf(own, figures) : figures]))
}

/** Returns the figures of only the steps at `indexes`, and of all steps downstream of them. */
function downstreamOf(indexes: readonly number[], { steps, details, ...rest }: Figures): Figures {
  const reached = new Set(indexes)
  for (const index of reached) for (const next of (details[index] as StepDetails).feeds) reached.add(next)
  const kept = [...reached].sort((one, other) => one - other)
  return {
    ...rest,
    steps: kept.map((index) => steps[index] as StepReport),
    details: kept.map((index) => {
      const own = details[index] as StepDetails
      return { ...own, feeds: own.feeds.map((next) => kept.indexOf(next)) }
    }),
  }
}
