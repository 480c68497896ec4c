/** The recipe for many tenants. It is applied at each play, so shrinking cannot take it out of a scenario. */
import { changeSteps, type Pipeline, type Step, type Steps } from '../../workload/pipelines/pipeline.ts'
import type { PipelineScenario } from '../pipelines/scenario.ts'

export interface IsolationScenario extends PipelineScenario {
  readonly trouble: '429s' | 'hangs' | 'failures' | 'a backlog' | 'a huge file' | 'a pause'
  /** The `concurrency` of each bulkhead. Without it, the pipeline is played as it is. */
  readonly share?: number
  readonly keepsOrder?: true
}

/** How many messages of one key a queue lets out at once. */
const MAX_CLAIMS = 24
/** How many parts of one key are in flight. The slowest step works them off in a third of a second. */
const MAX_PARTS = 8

export function withRecipe(scenario: IsolationScenario): IsolationScenario {
  const { share, keepsOrder, isBroker } = scenario
  if (!share) return scenario
  const pipeline = changeSteps(
    { ...scenario.pipeline, inputs: inputsOf(scenario), targets: targetsOf(scenario) },
    (step) => isolated(step, share).flatMap(withBoundedParts),
  )
  // A broker has no turns. So the backlog of a key must wait upstream of the first step.
  const first = keepsOrder ? operator('oneAtATime({ lookAhead: 1000 })') : bulkheadOf(share)
  const inputs = pipeline.inputs.map((input) => ({ ...input, steps: [first, ...input.steps] }))
  if (isBroker) return { ...scenario, pipeline: { ...pipeline, inputs } }
  const perKey = { concurrency: keepsOrder ? 1 : MAX_CLAIMS }
  return { ...scenario, pipeline, settings: { perKey } }
}

/** A bulkhead with half the lanes stands before each split, and before each step whose calls can fail for one tenant. */
function isolated(step: Step, share: number): Steps {
  if (step.kind !== 'map' && step.kind !== 'split' && step.kind !== 'handler') return [step]
  if (step.kind !== 'split' && !step.work.troubled) return [step]
  const lanes = 2 * share
  const widened: Step =
    step.kind === 'handler' ? { ...step, lanes } : { ...step, options: { ...step.options, concurrency: lanes } }
  return [bulkheadOf(share), batchedByTenant(widened)]
}

/** Otherwise one file fills each batch and buffer downstream, and the rows of other files queue up after its rows. */
function withBoundedParts(step: Step): Steps {
  if (step.kind !== 'split') return [step]
  const bulkhead = bulkheadOf(MAX_PARTS)
  return step.through ? [{ ...step, through: [bulkhead, ...step.through] }] : [step, bulkhead]
}

/** A busy queue starves those with a lower priority, and a lane that is reserved for another queue is not a spare one. */
function inputsOf({ pipeline: { inputs } }: IsolationScenario): Pipeline['inputs'] {
  return inputs.map((input) => ({ ...input, options: input.options && { weight: input.options.weight } }))
}

/** Workers poll for room, and take no turns. So a target that they share must not stay full. */
function targetsOf({ pipeline: { targets }, workers = 1 }: IsolationScenario): Pipeline['targets'] {
  if (workers === 1) return targets
  return targets?.map(({ name }) => ({ name, maxLength: 100_000 }))
}

function batchedByTenant(step: Step): Step {
  if (!('batch' in step) || !step.batch) return step
  return { ...step, batch: { ...step.batch, by: 'tenantOf' } }
}

function bulkheadOf(concurrency: number): Step {
  return operator(`bulkhead({ concurrency: ${concurrency} })`)
}

function operator(code: string): Step {
  return { kind: 'policy', code }
}
