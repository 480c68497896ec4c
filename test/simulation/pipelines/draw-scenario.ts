/** A seed draws a scenario, and fast-check shrinks it. */
import { CIRCUIT, drawPipeline } from '../../workload/pipelines/draw.js'
import { isWellFormed, type Step } from '../../workload/pipelines/pipeline.js'
import type { Random } from '../../workload/random.js'
import { Scenarios } from '../shrinking.js'
import { drawChain } from './draw-chain.js'
import type { Incident, PipelineScenario } from './scenario.js'
import { drawStore } from './store.js'

/** A scenario takes its incidents from one of these lists. After a fault, the rules must excuse more. */
const INCIDENTS: readonly (readonly Incident['kind'][])[] = [
  ['stop'],
  ['stop', 'pause', 'pause', 'pause', 'queue pause'],
  ['stop', 'pause', 'kill', 'kill', 'freeze', 'cut', 'lag'],
]

function drawScenario(random: Random): PipelineScenario {
  const hangs = random.chance(0.2)
  const kinds = random.pick(INCIDENTS)
  const mood = {
    maxMs: random.pick([5, 30, 30, 1_500]),
    fails: random.chance(0.4),
    poison: random.chance(0.3),
    hangs,
    quotas: random.chance(0.2),
    prefetches: random.chance(0.4),
    pauses: kinds.includes('pause'),
  }
  const pipeline = drawPipeline(random, mood)
  const circuits: Step[] = mood.fails && random.chance(0.3) ? [{ kind: 'policy', code: CIRCUIT }] : []
  const store = drawStore(random)
  const gapMs = random.chance(0.3) ? random.span(300) : undefined
  return {
    seed: random.below(2 ** 30),
    pipeline: { ...pipeline, steps: [...circuits, ...pipeline.steps] },
    ...store,
    source: {
      leaseMs: 3_000,
      drainMs: random.pick([0, 0, 10, 5_000]),
      graceMs: random.pick([0, 10, 10_000, 10_000]),
      ...(hangs && { maxLeaseMs: 12_000 }),
      ...(gapMs === undefined && !store.isBroker && random.chance(0.4) && { until: 'idle' }),
    },
    messages: 2 + random.below(14),
    gapMs,
    hasSecondWorker: random.chance(0.2) || undefined,
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 3, 20]),
    incidents: Array.from({ length: random.below(5) }, () => ({
      kind: random.pick(kinds),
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
  (random) => (random.chance(0.01) ? drawBacklog : random.chance(0.15) ? drawChain : drawScenario)(random),
  {
    optional: [
      ...['gapMs', 'hasSecondWorker', 'latencyMs', 'until', 'delayMs', 'ms', 'fails', 'poison', 'hangs', 'heedsSignal'],
      ...['options', 'ordered', 'timeoutMs', 'prefetch', 'reserve', 'batch', 'hasKeys', 'namesFailures', 'isLazy'],
      ...['quota', 'canPause', 'isBroker', 'settings', 'keys'],
    ],
    counts: ['messages', 'beats'],
    innerOf: (item: Step) => ('branches' in item ? item.branches : []),
    // With fewer messages, the shares of a backlog and the rate of a chain would be chance.
    isValid: ({ pipeline, isBacklog, isChain }) => !isBacklog && !isChain && isWellFormed(pipeline),
  },
)
