/** Draws a pipeline with capacity to spare, a few quiet tenants, and one in trouble. Slow calls and few messages keep a play cheap. */

import type { Random } from '../../../support/random.ts'
import { CIRCUIT, drawPipeline } from '../../workload/pipelines/draw.ts'
import { Fate } from '../../workload/pipelines/model.ts'
import {
  allStepsOf,
  canResume,
  changeSteps,
  type Handler,
  innerOf,
  isWellFormed,
  lanesOf,
  type Pipeline,
  type Step,
  type Steps,
  type Work,
} from '../../workload/pipelines/pipeline.ts'
import { withTarget } from '../pipelines/variations.ts'
import { Scenarios, type Shape } from '../shrinking.ts'
import type { IsolationScenario } from './recipe.ts'

type Trouble = IsolationScenario['trouble']

const MOOD = { maxMs: 0, fails: false, poison: false, hangs: false, prefetches: true, maxWindowMs: 50 }
const RUN = { way: 'run', stop: 'sink signal', body: {} } as const
const ONE_QUEUE = { ...RUN, inputs: [{ queue: 'a', steps: [] }], merge: 'merge' } as const
/** With more calls for a message, the quiet tenants alone would use up the lanes. */
const MAX_CALLS = 12

function drawWorld(random: Random) {
  return {
    seed: random.below(2 ** 30),
    source: { drainMs: 0, graceMs: 10 },
    workers: random.pick([1, 1, 1, 2, 3]),
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 3, 20]),
    incidents: [],
  }
}

function drawTenants(random: Random): IsolationScenario {
  const world = drawWorld(random)
  const trouble = random.pick<Trouble>([
    '429s',
    '429s',
    'hangs',
    'hangs',
    'failures',
    'a backlog',
    'a huge file',
    'a pause',
  ])
  const isBroker = (trouble !== 'a pause' && random.chance(0.3)) || undefined
  const drawn = drawTroubledPipeline(random, trouble)
  const resumable = (!isBroker && random.chance(0.6)) || undefined
  const pipeline = changeSteps(drawn, (step) => (canResume(step, drawn) ? { ...step, resumable } : step))
  const messages = trouble === 'a backlog' ? 150 : 2 + random.below(trouble === 'a huge file' ? 8 : 30)
  const scenario: IsolationScenario = {
    ...world,
    pipeline,
    isBroker,
    keys: 2 + random.below(5),
    messages: Math.ceil(8 / pipeline.inputs.length),
    gapMs: 2_000,
    trouble,
    troubled: { messages, isPaused: trouble === 'a pause' || undefined },
    share: random.pick([1, 2, 2, 4]),
    keepsOrder: ((!isBroker || world.workers === 1) && random.chance(0.25)) || undefined,
  }
  // Without a slow step, a huge file would cost thousands of calls.
  return withTarget({ ...scenario, pipeline: { ...pipeline, body: { ms: 10, isSteady: true } } }, random)
}

function drawTroubledPipeline(random: Random, trouble: Trouble): Pipeline {
  // A store isolates whole messages from most trouble by itself.
  const needsSplit = trouble === 'a huge file' || random.chance(0.5)
  for (;;) {
    const drawn = drawPipeline(random, MOOD)
    if (needsSplit && !allStepsOf(drawn).some(({ kind }) => kind === 'split')) continue
    const pipeline = changeSteps({ ...drawn, ...RUN }, (step) => shared(step, random))
    const steps = allStepsOf(pipeline)
    const victim = random.pick(
      steps.filter((step) => (trouble === 'a huge file' ? step.kind === 'split' : lanesOf(step))),
    )
    if (
      !victim ||
      !('work' in victim) ||
      ['a0', 'a1', 'a2'].some((id) => new Fate(pipeline, id).calls.length > MAX_CALLS)
    )
      continue
    const work = { ...victim.work, troubled: drawTroubledWork(random, trouble) }
    const troubledParts = random.pick(trouble === 'a huge file' ? [400] : [undefined, 100])
    const split = victim.kind === 'split' ? victim : steps.find((step) => step.kind === 'split')
    return changeSteps(pipeline, (step) =>
      'work' in step
        ? { ...step, ...(step.name === victim.name && { work }), ...(step.name === split?.name && { troubledParts }) }
        : step,
    )
  }
}

/** Makes a step fit for sharing: it has lanes and a steady time, and ties no tenant's deliveries to those of another. */
function shared(step: Step, random: Random): Step | Steps {
  if (step.kind === 'keyed' || ('code' in step && step.code === CIRCUIT)) return []
  if (step.kind === 'rate') return { ...step, cost: undefined }
  if (!('work' in step)) return step
  if (step.kind === 'filter') return { ...step, otherwise: 'ack' }
  if (step.kind === 'tail') return step
  const work: Work = { ...step.work, ms: 20 + random.below(60), isSteady: true }
  const lanes = Math.max(2, lanesOf(step) ?? 0)
  const options = { ...step.options, ordered: undefined, ...(step.kind !== 'handler' && { concurrency: lanes }) }
  if (step.kind === 'split') return { ...step, work, options, minParts: 1, maxParts: Math.min(step.maxParts, 4) }
  const batch = step.batch && { ...step.batch, withinMs: Math.min(step.batch.withinMs, 100), rate: undefined }
  return { ...step, work, options, batch, ...(step.kind === 'handler' && { lanes }) }
}

function drawTroubledWork(random: Random, trouble: Trouble): Work {
  if (trouble === '429s') return { quota: { calls: 1 + random.span(12), perMs: random.pick([500, 3_000, 30_000]) } }
  if (trouble === 'failures') return random.pick([{ poison: 1 }, { poison: 0.2 }, { fails: 0.5 }])
  return trouble === 'hangs' ? { hangs: random.pick([1, 1, 0.3]) } : {}
}

function handler(name: string, lanes: number, work: Work): Handler {
  return { kind: 'handler', name, operator: 'mergeMap', lanes, work: { ...work, isSteady: true } }
}

/** Rows of distinct keys trickle into large batches, while the store throttles one key. */
function drawBatches(random: Random): IsolationScenario {
  const batch = { size: 20 + random.below(100), withinMs: 200 + random.below(800) }
  const trouble = random.pick<Trouble>(['a pause', 'a backlog'])
  return {
    ...drawWorld(random),
    pipeline: { ...ONE_QUEUE, steps: [{ ...handler('save', 1 + random.below(3), { ms: 10 }), batch }] },
    settings: { perKey: { concurrency: 1 } },
    keys: 60,
    messages: 60,
    gapMs: 100,
    trouble,
    troubled: { messages: 3, isPaused: trouble === 'a pause' || undefined },
  }
}

/** The troubled key has a slow branch to itself. The quick branch has more lanes than that key has messages. */
function drawRoute(random: Random): IsolationScenario {
  const slow = handler('slow', 1 + random.below(2), { ms: 500 + random.below(1_000), fails: 0.3 })
  const route: Step = {
    kind: 'route',
    name: 'route',
    isByTenant: true,
    branches: [[handler('quick', 32, { ms: 20 })], [slow]],
  }
  return {
    ...drawWorld(random),
    pipeline: { ...ONE_QUEUE, steps: [route] },
    settings: { maxDeliveries: random.pick([2, 3, 3, 5]) },
    keys: 4,
    messages: 20,
    gapMs: 2_000,
    trouble: 'failures',
    troubled: { messages: 10 + random.below(10) },
  }
}

function drawAny(random: Random): IsolationScenario {
  return (random.chance(0.06) ? random.pick([drawBatches, drawRoute]) : drawTenants)(random)
}

const SHAPE: Shape<IsolationScenario> = {
  optional: [
    ...['workers', 'latencyMs', 'isBroker', 'keepsOrder', 'heedsSignal', 'namesFailures', 'timeoutMs', 'prefetch'],
    ...['batch', 'isLazy', 'through', 'troubledParts', 'resumable', 'priority', 'ageing', 'reportEveryMs'],
  ],
  counts: [],
  innerOf,
  isValid: ({ pipeline, share }) => share !== undefined && isWellFormed(pipeline),
}

export const ISOLATION_SCENARIOS = new Scenarios(drawAny, SHAPE)
