/** Draws a chain, with enough messages to measure its rate. */
import { CIRCUIT } from '../../workload/pipelines/draw.js'
import type { Handler, Step, Work } from '../../workload/pipelines/pipeline.js'
import type { Random } from '../../workload/random.js'
import { type Chain, limitOf, transitMsOf } from './chain.js'
import type { PipelineScenario } from './scenario.js'
import { drawStore } from './store.js'

/** The queue holds so many times the messages that move together. */
const ROUNDS = 12
const PREFETCH = 16
const MIN_MESSAGES = 60
/** A chain with more deliveries would make a search slow. */
const MAX_DELIVERIES = 1_500

export function drawChain(random: Random): PipelineScenario {
  const isSteady = random.chance(0.9) || undefined
  const prefetches = random.chance(0.6)
  const drawWork = (): Work => ({ ms: random.pick([10, 50, 50, 200, 1_000]) + random.below(10), isSteady })
  const stages = Array.from({ length: random.pick([0, 1, 1, 2, 3]) }, (_, index) =>
    drawStage(random, index, drawWork(), prefetches),
  )
  const policies: Step[] = random.chance(0.2) ? [{ kind: 'policy', code: CIRCUIT }] : []
  const handler = drawHandler(random, drawWork(), prefetches)
  const steps = [...policies, ...stages, handler]
  const chain: Chain = {
    seed: random.below(2 ** 30),
    pipeline: { inputs: [{ queue: 'a', steps: [] }], merge: 'merge', steps, way: 'run', stop: 'sink signal', body: {} },
    source: { drainMs: random.pick([0, 5_000]), graceMs: 10_000 },
    ...drawStore(random),
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 0, 4]),
    incidents: [],
    isChain: true,
  }
  const parts = stages.reduce((product, stage) => product * (stage.kind === 'split' ? stage.maxParts : 1), 1)
  const together = Math.max(
    limitOf(chain) * transitMsOf(chain),
    (handler.batch?.size ?? 1) / parts,
    chain.settings?.rate?.limit ?? 0,
  )
  const messages = Math.max(MIN_MESSAGES, Math.ceil(ROUNDS * together))
  return messages * parts * (stages.length + 1) > MAX_DELIVERIES ? drawChain(random) : { ...chain, messages }
}

function drawStage(random: Random, index: number, work: Work, prefetches: boolean): Step {
  const options = {
    concurrency: 1 + random.span(15),
    ordered: random.chance(0.2) || undefined,
    prefetch: prefetches ? PREFETCH : undefined,
  }
  if (random.chance(0.75)) return { kind: 'map', name: `map${index}`, work, options }
  const parts = 1 + random.span(8)
  return { kind: 'split', name: `split${index}`, work, options, minParts: parts, maxParts: parts }
}

function drawHandler(random: Random, work: Work, prefetches: boolean): Handler {
  const handler = { kind: 'handler', name: 'handler', operator: 'mergeMap', work } as const
  const ahead = (prefetch: number) => (prefetches ? { prefetch } : {})
  if (random.chance(0.4)) return { ...handler, lanes: 1 + random.span(15), options: ahead(PREFETCH) }
  const batch = { size: 2 + random.span(40), withinMs: random.pick([0, 5, 50, 5_000]) }
  return { ...handler, lanes: 1 + random.span(3), batch, options: ahead(2) }
}
