/** How many messages a reader of the manual expects a pipeline to claim. It knows nothing of the engine. */
import {
  allStepsOf,
  batchOf,
  handlersIn,
  isFork,
  lanesOf,
  type Pipeline,
  type Step,
  type Steps,
  stepsIn,
} from '../../workload/pipelines/pipeline.ts'
import type { PipelineScenario } from './scenario.ts'

/** A stream of Node in object mode buffers 16 values on each side, and has one more in its hands. */
const STREAM_BUFFERS = 2 * (16 + 1)

/** Under `runWorker`, a step without a `concurrency` has one lane for each key, up to this number. */
const KEYS_AT_ONCE = 8
/** If its source cannot skip keys, such a worker reads past so many messages of a key that is stuck. */
const LOOK_AHEAD = 1_000

/** How many calls the step may run at once. */
export function maxCallsOf(step: Step, { pipeline, keys = 1 }: PipelineScenario): number | undefined {
  const isOneForEachKey = pipeline.isWorker && step.kind === 'split' && !step.options?.concurrency
  return isOneForEachKey ? Math.min(keys, KEYS_AT_ONCE) : lanesOf(step)
}

/** Only `runWorker` claims more than the capacity, and only for messages with keys: those of each key may wait for their share of lanes. */
export function maxClaimsOf(scenario: PipelineScenario): number {
  const { pipeline, keys, settings } = scenario
  if (!pipeline.isWorker || !keys) return capacityOf(pipeline)
  // An async function gets as many lanes as the steps downstream request.
  const ofFunctions = allStepsOf(pipeline).filter((step) => ['filter', 'map'].includes(step.kind) && !lanesOf(step))
  // Downstream of a stage, a key keeps enough values waiting to fill its lanes while the stages fill again.
  const reserves = allStepsOf(pipeline).some((step) => step.kind !== 'handler' && lanesOf(step)) ? 1 : 0
  const ofOneKey = (1 + reserves + ofFunctions.length) * capacityOf(pipeline) + pipeline.inputs.length
  return keys * ofOneKey + (settings?.perKey ? 0 : LOOK_AHEAD)
}

/** The most messages that one consumer of the pipeline may hold: the capacities of its steps add up. */
export function capacityOf(pipeline: Pipeline): number {
  const { merge, way } = pipeline
  const inputs = pipeline.inputs.map((input) => withNextBatches(input.steps, false))
  const steps = withNextBatches(pipeline.steps, inputs.some(feedsAhead))
  const sources = inputs.length
  const ofBody = way === 'subscriber' ? sources : way === 'loop' || way === 'forEach' ? 1 : STREAM_BUFFERS
  const ofMerge = merge === 'rx.merge' && sources > 1 ? sources : 0
  const sum = roomOf([...inputs.flat(), ...steps], sources) + ofMerge + (handlersIn(steps).length > 0 ? 0 : ofBody)
  // A `merge` passes each request on to all its sources, and `oneAtATime` claims for each request that it gets.
  const ofKeys = (input: Steps): number => (input.some(({ kind }) => kind === 'keyed') ? sum + 1 : 0)
  const ofInputs = inputs.reduce((more, input) => more + rejoined(input, sum) + ofKeys(input), 0)
  return sum + ofInputs + rejoined(steps, ofBody)
}

/** Behind a stage, a `broadcast` or a `rateLimit`, the next batch of each lane fills meanwhile. It takes as much room as one more lane. */
function withNextBatches(steps: Steps, isFedAhead: boolean): Steps {
  return steps.map((step, index) => {
    const isBehind = isFedAhead || step.kind === 'broadcast' || feedsAhead(steps.slice(0, index))
    if (isFork(step)) return { ...step, branches: step.branches.map((branch) => withNextBatches(branch, isBehind)) }
    if (step.kind === 'split' && step.through) return { ...step, through: withNextBatches(step.through, true) }
    if (!batchOf(step) || !isBehind) return step
    const lanes = 2 * (lanesOf(step) as number)
    return step.kind === 'map' ? { ...step, options: { ...step.options, concurrency: lanes } } : { ...step, lanes }
  })
}

function feedsAhead(steps: Steps): boolean {
  return stepsIn(steps).some(({ kind }) => ['map', 'split', 'broadcast', 'rate'].includes(kind))
}

/** Each branch without a handler requests as many messages as the next step with lanes. `atEnd` is the demand behind the steps. */
function rejoined(steps: Steps, atEnd: number): number {
  let [demand, more] = [atEnd, 0]
  for (const step of steps.toReversed()) {
    if (isFork(step)) {
      const isOpen = handlersIn([step]).length === 0
      more += step.branches.reduce((sum, branch) => sum + rejoined(branch, demand), 0)
      more += isOpen ? step.branches.length * demand : 0
      demand = roomIn(step, 1) + (isOpen ? step.branches.length * demand : 0)
    } else if (lanesOf(step)) demand = roomIn(step, 1)
  }
  return more
}

function roomOf(steps: Steps, sources: number): number {
  return steps.reduce((sum, step) => sum + roomIn(step, sources), 0)
}

/** An operator of RxJS cannot ask for a message, so each source may offer it one more. */
function roomIn(step: Step, sources: number): number {
  if (isFork(step))
    return roomOf(step.branches.flat(), sources) + (step.kind === 'broadcast' ? step.branches.length - 1 : 0)
  if (step.kind === 'rxjs') return sources
  if (step.kind === 'keyed') return step.lookAhead
  if (!('work' in step)) return 0
  const waiting = step.kind === 'handler' && step.operator === 'rx.mergeMap' ? sources : (step.options?.prefetch ?? 0)
  const own = (heldByLanes(step) + waiting) * (batchOf(step)?.size ?? 1) + lookAheadOf(step)
  if (step.kind !== 'split' || !step.through) return own
  // The end of `mapParts` takes one part at a time. As many messages as were open may wait behind it.
  return 2 * (own + roomOf(step.through, 1) + rejoined(step.through, 1) + 1)
}

/** With `lookAhead`, a `batch` gathers that many messages beside those in flight, and at least one batch for each lane. */
function lookAheadOf(step: Step): number {
  const { size = 0, lookAhead } = batchOf(step) ?? {}
  return lookAhead ? Math.max(lookAhead, size * (lanesOf(step) as number)) : 0
}

/** A lane of `mapBatch` makes its next call while its last results leave. */
function heldByLanes(step: Step): number {
  return (lanesOf(step) ?? 0) * (step.kind === 'map' && step.batch ? 2 : 1)
}
