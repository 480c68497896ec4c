/** A seed draws a scenario, and fast-check shrinks it. */

import type { Random } from '../../../support/random.ts'
import { CIRCUIT, drawPipeline } from '../../workload/pipelines/draw.ts'
import { type Input, innerOf, isWellFormed, type Pipeline, type Step } from '../../workload/pipelines/pipeline.ts'
import { Scenarios, type Shape } from '../shrinking.ts'
import { drawChain } from './draw-chain.ts'
import type { Incident, PipelineScenario } from './scenario.ts'
import { drawStore } from './store.ts'
import { underRunWorker, varied } from './variations.ts'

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
    maxWindowMs: 2_000,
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
    workers: random.chance(0.2) ? 2 : undefined,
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

/** Lets one worker read one queue through `oneAtATime`, so that the order of each key shows. Pauses send its messages back. */
function inKeyOrder(scenario: PipelineScenario, random: Random): PipelineScenario {
  const { pipeline, incidents } = scenario
  const keyed: Step = {
    kind: 'keyed',
    name: 'keyed',
    keyCount: 1 + random.span(4),
    lookAhead: random.pick([0, 2, 100]),
  }
  return {
    ...scenario,
    pipeline: { ...pipeline, inputs: [{ queue: 'a', steps: [] }], steps: [keyed, ...pipeline.steps] },
    ...(scenario.keys && { keys: undefined, settings: undefined }),
    workers: undefined,
    incidents: incidents.map((incident) => ({ ...incident, kind: random.pick(['pause', 'pause', 'queue pause']) })),
  }
}

/** A `merge` of queues, before lanes that take longer than a claim. */
function drawMerge(random: Random, lanes: number, shares: readonly Input['options'][]): Pipeline {
  const work = { ms: 20 + random.below(40) }
  const handler: Step = { kind: 'handler', name: 'handler', operator: 'mergeMap', lanes, work }
  const stage: Step = { kind: 'map', name: 'map', options: { concurrency: 1 + random.span(lanes / 2) }, work }
  const batches: Step = { ...handler, lanes: 2, batch: { size: lanes, withinMs: 50 } }
  return {
    inputs: shares.map((options, index) => ({ queue: 'abc'.charAt(index), options, steps: [] })),
    merge: 'merge',
    steps: random.pick([[handler], [handler], [stage, handler], [batches]]),
    way: 'run',
    stop: 'sink signal',
    body: {},
  }
}

/** Full queues with weights. */
function drawBacklog(random: Random): PipelineScenario {
  const weights = random.shuffled([2 + random.below(7), 1, ...(random.chance(0.3) ? [1 + random.below(3)] : [])])
  return {
    seed: random.below(2 ** 30),
    pipeline: drawMerge(
      random,
      2 + random.span(32),
      weights.map((weight) => ({ weight })),
    ),
    source: { drainMs: 0, graceMs: 10_000 },
    messages: 300,
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 2, 4]),
    incidents: [],
    isBacklog: true,
  }
}

/** Queues with priorities, whose messages mostly arrive faster than the lanes can work. */
function drawRush(random: Random): PipelineScenario {
  const priorities = random.shuffled([0, 1 + random.below(2), ...(random.chance(0.3) ? [3] : [])])
  const pipeline = drawMerge(
    random,
    1 + random.span(3),
    priorities.map((priority) => ({ priority })),
  )
  return {
    seed: random.below(2 ** 30),
    pipeline: { ...pipeline, ageing: random.chance(0.7) ? { stepMs: 20 + random.below(100) } : undefined },
    source: { drainMs: 0, graceMs: 10_000 },
    messages: 80,
    gapMs: 10 + random.below(50),
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 2, 4]),
    incidents: [],
    isRush: true,
  }
}

function drawAny(random: Random): PipelineScenario {
  if (random.chance(0.02)) return random.pick([drawBacklog, drawRush])(random)
  if (random.chance(0.15)) return drawChain(random)
  const scenario = drawScenario(random)
  return random.chance(0.05) ? inKeyOrder(scenario, random) : varied(scenario, random)
}

const SHAPE: Shape<PipelineScenario> = {
  optional: [
    ...['gapMs', 'workers', 'latencyMs', 'until', 'delayMs', 'ms', 'fails', 'poison', 'hangs', 'heedsSignal'],
    ...['options', 'ordered', 'timeoutMs', 'prefetch', 'reserve', 'batch', 'by', 'namesFailures', 'isLazy'],
    ...['quota', 'canPause', 'isBroker', 'settings', 'keys', 'through', 'rate', 'cost', 'ageing', 'reportEveryMs'],
    ...['resumable', 'pageSize', 'changes', 'setAside', 'canBeDown'],
  ],
  counts: ['messages', 'beats'],
  innerOf,
  // With fewer messages, the shares of a merge and the rate of a chain would be chance.
  isValid: ({ pipeline, isBacklog, isRush, isChain }) => !isBacklog && !isRush && !isChain && isWellFormed(pipeline),
}

export const PIPELINE_SCENARIOS = new Scenarios(drawAny, SHAPE)
export const SERVICE_SCENARIOS = new Scenarios((random) => underRunWorker(drawAny(random), random), SHAPE)
export const CHAIN_SCENARIOS = new Scenarios(drawChain, SHAPE)
