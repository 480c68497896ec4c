/** A pipeline, its messages, its workers, and all that happens to them. A seed draws the scenario, and fast-check shrinks it. */
import type { SourceOptions } from 'millrace'
import { drawPipeline } from '../../workload/pipelines/draw.js'
import { isWellFormed, type Pipeline, type Step } from '../../workload/pipelines/pipeline.js'
import type { Random } from '../../workload/random.js'
import { Scenarios } from '../shrinking.js'

/** An incident counts beats, the instants at which a worker claims or a function begins or ends. It meets the worker of its beat. */
export interface Incident {
  readonly kind: 'stop' | 'kill' | 'freeze' | 'cut' | 'lag'
  /** The beats since the incident before, and then the time from the last beat. */
  readonly beats: number
  readonly delayMs?: number
  /** How long the worker is frozen, cut off or gone. */
  readonly ms?: number
}

export interface PipelineScenario {
  readonly seed: number
  readonly pipeline: Pipeline
  readonly source: SourceOptions & { readonly drainMs: number; readonly graceMs: number }
  /** How many messages each queue gets. */
  readonly messages: number
  /** The longest time between two of them. Default: all are there at the start. */
  readonly gapMs?: number
  readonly hasSecondWorker?: true
  readonly isOrdered: boolean
  readonly latencyMs?: number
  readonly incidents: readonly Incident[]
  /** The queues are full, so that the shares of their `merge` show. */
  readonly isBacklog?: true
}

function drawScenario(random: Random): PipelineScenario {
  const hangs = random.chance(0.2)
  const mood = { maxMs: random.pick([5, 30, 30, 1_500]), fails: random.chance(0.4), poison: random.chance(0.3), hangs }
  const kinds = random.pick([['stop'], ['stop'], ['stop', 'kill', 'kill', 'freeze', 'cut', 'lag']] as const)
  const gapMs = random.chance(0.3) ? random.span(300) : undefined
  return {
    seed: random.below(2 ** 30),
    pipeline: drawPipeline(random, mood),
    source: {
      leaseMs: 3_000,
      drainMs: random.pick([0, 0, 10, 5_000]),
      graceMs: random.pick([0, 10, 10_000, 10_000]),
      ...(hangs && { maxLeaseMs: 12_000 }),
      ...(gapMs === undefined && random.chance(0.4) && { until: 'idle' }),
    },
    messages: 2 + random.below(14),
    gapMs,
    hasSecondWorker: random.chance(0.2) || undefined,
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 3, 20]),
    incidents: Array.from({ length: random.below(5) }, () => ({
      kind: random.pick<Incident['kind']>(kinds),
      beats: random.span(60),
      delayMs: random.span(30),
      ms: random.span(5_000),
    })),
  }
}

/** Full queues with weights, before lanes that take longer than a claim. */
function drawBacklog(random: Random): PipelineScenario {
  const [lanes, work] = [2 + random.span(32), { ms: 20 + random.below(40) }]
  const handler: Step = { kind: 'handler', name: 'handler', operator: 'mergeMap', lanes, work }
  const stage: Step = { kind: 'map', name: 'map', options: { concurrency: 1 + random.span(16) }, work }
  const batches: Step = { ...handler, lanes: 2, batch: { size: lanes, withinMs: 50 } }
  const weights = random.shuffled([2 + random.below(7), 1, ...(random.chance(0.3) ? [1 + random.below(3)] : [])])
  return {
    seed: random.below(2 ** 30),
    pipeline: {
      inputs: weights.map((weight, index) => ({ queue: 'abc'.charAt(index), options: { weight }, steps: [] })),
      merge: 'merge',
      steps: random.pick([[handler], [handler], [stage, handler], [batches]]),
      way: 'run',
      stop: 'sink signal',
      body: {},
    },
    source: { drainMs: 0, graceMs: 10_000 },
    messages: 300,
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 2, 4]),
    incidents: [],
    isBacklog: true,
  }
}

export const PIPELINE_SCENARIOS = new Scenarios(
  (random) => (random.chance(0.01) ? drawBacklog : drawScenario)(random),
  {
    optional: [
      ...['gapMs', 'hasSecondWorker', 'latencyMs', 'until', 'delayMs', 'ms', 'fails', 'poison', 'hangs', 'heedsSignal'],
      ...['options', 'ordered', 'timeoutMs', 'prefetch', 'reserve', 'batch', 'hasKeys', 'namesFailures', 'isLazy'],
    ],
    counts: ['messages', 'beats'],
    innerOf: (item: Step) => ('branches' in item ? item.branches : []),
    // The shares of a smaller backlog would be chance.
    isValid: ({ pipeline, isBacklog }) => !isBacklog && isWellFormed(pipeline),
  },
)
