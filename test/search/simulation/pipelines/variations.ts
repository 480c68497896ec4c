/** Variations of a drawn scenario. Each has a share of the seeds, and they combine. */

import type { Random } from '../../../support/random.ts'
import {
  allStepsOf,
  canResume,
  changeSteps,
  handlersIn,
  type Keyed,
  lanesOf,
  type Split,
  STOPS,
  type Step,
  type Steps,
} from '../../workload/pipelines/pipeline.ts'
import type { Incident, PipelineScenario } from './scenario.ts'

type Variation = (scenario: PipelineScenario, random: Random) => PipelineScenario

const VARIATIONS: readonly [share: number, Variation][] = [
  [0.08, underQuotas],
  [0.2, asImport],
  [0.4, withSplitOptions],
  [0.2, withBulkheads],
  [0.2, withLookAhead],
  [0.4, withTarget],
]

export function varied(scenario: PipelineScenario, random: Random): PipelineScenario {
  return VARIATIONS.reduce((before, [share, vary]) => (random.chance(share) ? vary(before, random) : before), scenario)
}

function changed(scenario: PipelineScenario, change: (step: Step) => Step | Steps): PipelineScenario {
  return { ...scenario, pipeline: changeSteps(scenario.pipeline, change) }
}

/** More messages meet more 429s, on a queue with keys or on a broker. */
function underQuotas(scenario: PipelineScenario, random: Random): PipelineScenario {
  const isBroker = random.maybe(0.4, true)
  return {
    ...changed(scenario, (step) => {
      const quota = { calls: 1 + random.span(12), perMs: random.chance(0.1) ? 6_000 : 20 + random.span(2_000) }
      return 'work' in step && random.chance(0.4) ? { ...step, work: { ...step.work, quota } } : step
    }),
    isBroker,
    settings: isBroker ? undefined : { perKey: {} },
    keys: random.maybe(isBroker ? 0.6 : 1, 2 + random.span(6)),
    source: { ...scenario.source, until: undefined },
    messages: 10 + random.below(20),
  }
}

/** Turns the messages into the rows of a few files, which meet stops, kills and outages. */
function asImport(scenario: PipelineScenario, random: Random): PipelineScenario {
  const { pipeline } = changed(scenario, (step) => {
    if (!('work' in step)) return step
    return { ...step, work: { ...step.work, poison: random.maybe(0.3, 0.1), canBeDown: random.maybe(0.6, true) } }
  })
  const options = { concurrency: 1 + random.below(2) }
  const rows: Split = { kind: 'split', name: 'rows', work: {}, maxParts: 20, isLazy: random.maybe(0.5, true), options }
  const rejoins = handlersIn(pipeline.steps).length > 0 && allStepsOf(pipeline).every(({ kind }) => kind !== 'tail')
  const done: Step = { kind: 'handler', name: 'handler', operator: 'mergeMap', lanes: 2, work: { ms: 50, fails: 0.2 } }
  const steps =
    rejoins && random.chance(0.25) ? [{ ...rows, through: pipeline.steps }, done] : [rows, ...pipeline.steps]
  const incidents = Array.from({ length: 1 + random.below(3) }, (): Incident => {
    const kind = random.pick(['stop', 'stop', 'kill', 'outage'] as const)
    return {
      kind,
      beats: random.below(40),
      ms: kind === 'outage' ? random.pick([100, 3_000, 30_000]) : random.span(1_000),
    }
  })
  const files = {
    pipeline: { ...pipeline, steps },
    messages: 1 + random.below(2),
    incidents: [...incidents, ...scenario.incidents],
  }
  return withSplitOptions({ ...scenario, ...files }, random)
}

function withSplitOptions(scenario: PipelineScenario, random: Random): PipelineScenario {
  return changed(scenario, (step) => {
    const resumable = random.maybe(!scenario.isBroker && canResume(step, scenario.pipeline) ? 0.8 : 0, true)
    if (step.kind !== 'split') return step.kind === 'broadcast' ? { ...step, resumable } : step
    return {
      ...step,
      resumable,
      pageSize: resumable && random.maybe(0.5, 1 + random.span(6)),
      changes: resumable && random.maybe(0.25, true),
      setAside: random.maybe(0.6, { hasWhen: random.maybe(0.5, true) }),
    }
  })
}

function withBulkheads(scenario: PipelineScenario, random: Random): PipelineScenario {
  return changed(scenario, (step) => {
    if (!('work' in step) || !lanesOf(step) || random.chance(0.4)) return step
    const bulkhead: Keyed = {
      kind: 'keyed',
      name: `bulkhead of ${step.name}`,
      keyCount: 1 + random.span(4),
      lookAhead: random.pick([0, 2, 100]),
      concurrency: 1 + random.below(3),
    }
    return [bulkhead, step]
  })
}

function withLookAhead(scenario: PipelineScenario, random: Random): PipelineScenario {
  return changed(scenario, (step) =>
    'batch' in step && step.batch
      ? { ...step, batch: { ...step.batch, by: 'keyOf', lookAhead: 1 + random.span(50) } }
      : step,
  )
}

/** Replaces a loop by a `toQueue` into small queues. */
export function withTarget<S extends PipelineScenario>(scenario: S, random: Random): S {
  const { pipeline } = scenario
  if (handlersIn(pipeline.steps).length > 0) return scenario
  const targets = random.pick([['rows'], ['rows', 'archive']]).map((name) => ({ name, maxLength: 1 + random.span(20) }))
  return { ...scenario, pipeline: { ...pipeline, targets, way: 'run', stop: 'sink signal' } }
}

/** Gives the pipeline to `runWorker`. A handler takes the place of a loop or a `toQueue`, and most messages get keys. */
export function underRunWorker(scenario: PipelineScenario, random: Random): PipelineScenario {
  const { pipeline, settings, isBroker, isChain, isBacklog, isRush } = scenario
  const last: Step = { kind: 'handler', name: 'handler', operator: 'mergeMap', lanes: 4, work: pipeline.body }
  const steps = handlersIn(pipeline.steps).length > 0 ? pipeline.steps : [...pipeline.steps, last]
  // The rules for rates, shares and the order of a whole queue hold only without keys.
  const needsNoKeys = isChain || isBacklog || isRush || steps[0]?.kind === 'keyed'
  const perKey = random.maybe(isBroker ? 0 : 0.7, {})
  const keyed = { keys: 1 + random.span(6), settings: { ...settings, ...(perKey && { perKey }) } }
  return {
    ...scenario,
    ...(!scenario.keys && !needsNoKeys && random.maybe(0.7, keyed)),
    pipeline: { ...pipeline, steps, targets: undefined, way: 'run', stop: random.pick(STOPS.run), isWorker: true },
  }
}
