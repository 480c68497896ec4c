/** The promises of limits and turns. They read the statuses of ended runs, whose instants come from the store's clock. */
import type { RunStatus } from 'millrace/workflow'
import type { Journal } from './journal.ts'
import type { ProgramScenario } from './scenario.ts'

/** For each worker: the run at work, one that waits for its lane, and the two tickets that a store may put before a new key. */
const MAX_OVERTAKING = 4
const NO_LIMIT = Number.POSITIVE_INFINITY

interface Span {
  readonly run: string
  readonly key: string | undefined
  readonly from: number
  readonly to: number
}

/** Counts the runs whose closures and messages are open. A frozen worker's late attempt belongs to no run any more. */
export function exceededLimits(journal: Journal, { turns }: ProgramScenario): Iterable<string> {
  const works = journal
    .all('ended')
    .flatMap(({ run, status }) => spansOf(run, status).filter(({ kind }) => kind === 'do' || kind === 'queue'))
  return overlaps(works, turns?.perKey?.concurrency, turns?.limits?.maxRunning)
}

/** Counts the runs of the operator from their first step to their last, also while they wait for children. */
export function overlappingParents(journal: Journal, { turns }: ProgramScenario): Iterable<string> {
  if (turns?.whenWaiting !== 'keep') return []
  const ends = journal.all('ended').filter(({ run }) => journal.all('started').some((each) => each.run === run))
  const passes = ends.flatMap(({ run, status }) => {
    const earlier = ends.filter((each) => each.run === run).map((each) => Number(each.status.endedAt))
    const since = Math.max(0, ...earlier.filter((at) => at < Number(status.endedAt)))
    const steps = spansOf(run, status).filter(({ from }) => from > since)
    const [from, to] = [Math.min(...steps.map(({ from }) => from)), Math.max(...steps.map(({ to }) => to))]
    return steps.length > 0 ? { run, key: status.key, from, to } : []
  })
  // A parent that has lent its place may wait for its key, while a run of another key uses the free place.
  return overlaps(passes, turns.perKey?.concurrency, turns.perKey ? undefined : turns.limits?.maxRunning)
}

/** In a crowd, the last run has a key of its own. Few other runs may work while it waits to begin, or to go on. */
export function* lateTurns(journal: Journal, { isCrowd, workers }: ProgramScenario): Generator<string> {
  const started = journal.all('started').find(({ key }) => key === 'y')
  const status = journal.all('ended').find(({ run }) => run === started?.run)?.status
  if (!isCrowd || !started || !status) return
  const attempts = journal.all('attempted')
  const waits = [[started.at + started.delayMs, Number(status.startedAt)]]
  for (const { at } of attempts.filter(({ run }) => run === started.run)) {
    const ends = status.steps.map(({ endedAt }) => Number(endedAt)).filter((endedAt) => endedAt <= at)
    waits.push([Math.max(Number(status.startedAt), ...ends), at])
  }
  for (const [from = 0, to = 0] of waits) {
    const others = new Set(attempts.filter(({ at }) => from < at && at < to).map(({ run }) => run))
    if (others.size > MAX_OVERTAKING * workers.length) yield `${started.run} waited for ${others.size} runs`
  }
}

function spansOf(run: string, { key, steps }: RunStatus): (Span & { readonly kind: string })[] {
  return steps.flatMap(({ kind, startedAt: from, endedAt: to }) =>
    from !== undefined && to !== undefined ? { run, key, kind, from, to } : [],
  )
}

function* overlaps(spans: readonly Span[], maxOfKey = NO_LIMIT, max = NO_LIMIT): Generator<string> {
  const runsOf = (some: readonly Span[]): string[] => [...new Set(some.map(({ run }) => run))]
  for (const { from, key } of spans) {
    const open = spans.filter((each) => each.from <= from && from < each.to)
    const [all, ofKey] = [runsOf(open), runsOf(open.filter((each) => each.key === key))]
    if (all.length > max) yield `${all} at ${from}`
    if (ofKey.length > maxOfKey) yield `${ofKey} of ${key} at ${from}`
  }
}
