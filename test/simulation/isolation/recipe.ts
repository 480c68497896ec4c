/** The recipe for many tenants. It is applied at each play, so shrinking cannot take it out of a scenario. */
import { CIRCUIT } from '../../workload/pipelines/draw.js'
import { changeSteps, type Pipeline, type Step, type Steps } from '../../workload/pipelines/pipeline.js'
import type { PipelineScenario } from '../pipelines/scenario.js'

/** The ways to depart from the recipe. */
export const FLAWS = [
  'no bulkhead',
  'no bulkhead downstream of a split',
  'no spare lane',
  'a function without lanes',
  'a rateLimit without spare capacity',
  'an ordered step',
  'batches of mixed tenants',
  'priorities or a reserve in a merge',
  'a circuitBreaker',
  'a oneAtATime across tenants',
  'a backlog beyond lookAhead',
  'several workers at a full target',
] as const

export interface IsolationScenario extends PipelineScenario {
  readonly trouble: '429s' | 'hangs' | 'failures' | 'a backlog' | 'a huge file' | 'a pause'
  /** The `concurrency` of each bulkhead. Without it, the pipeline is played as it is. */
  readonly share?: number
  readonly keepsOrder?: true
  readonly flaw?: (typeof FLAWS)[number]
}

/** How many messages of one key a queue lets out at once. */
const MAX_CLAIMS = 24
/** How many parts of one key are in flight. The slowest step works them off in a third of a second. */
const MAX_PARTS = 8

export function withRecipe(scenario: IsolationScenario): IsolationScenario {
  const { share, flaw, keepsOrder, isBroker } = scenario
  if (!share) return scenario
  const pipeline = changeSteps(
    { ...scenario.pipeline, inputs: inputsOf(scenario), targets: targetsOf(scenario) },
    (step) => isolated(step, scenario).flatMap((each) => withBoundedParts(each, scenario)),
  )
  // A broker has no turns. So the backlog of a key must wait upstream of the first step.
  const first = keepsOrder ? [operator('oneAtATime({ lookAhead: 1000 })')] : bulkheadOf(scenario)
  const inputs = pipeline.inputs.map((input) => ({ ...input, steps: [...first, ...input.steps] }))
  if (isBroker) return { ...scenario, pipeline: { ...pipeline, inputs } }
  const isUnbounded = flaw === 'no bulkhead' || flaw === 'a backlog beyond lookAhead'
  const perKey = isUnbounded ? {} : { concurrency: keepsOrder ? 1 : MAX_CLAIMS }
  return { ...scenario, pipeline, settings: { perKey } }
}

/** A bulkhead with half the lanes stands before each split, and before each step whose calls can fail for one tenant. */
function isolated(step: Step, scenario: IsolationScenario): Steps {
  const { share = 1, flaw } = scenario
  if (step.kind !== 'map' && step.kind !== 'split' && step.kind !== 'handler') return [step]
  if (step.kind !== 'split' && !step.work.troubled) return [step]
  if (flaw === 'a function without lanes' && step.kind === 'map')
    return [...bulkheadOf(scenario), { ...step, options: undefined, batch: undefined }]
  const lanes = flaw === 'no spare lane' ? share : 2 * share
  const ordered = (flaw === 'an ordered step' && !('through' in step)) || undefined
  const options = { ...step.options, ordered }
  const widened: Step =
    step.kind === 'handler'
      ? { ...step, lanes, options, ...(ordered && { operator: 'mergeMap' }) }
      : { ...step, options: { ...options, concurrency: lanes } }
  return [...flawedSteps(scenario), ...bulkheadOf(scenario), batchedByTenant(widened, scenario)]
}

/** Otherwise one file fills each batch and buffer downstream, and the rows of other files queue up after its rows. */
function withBoundedParts(step: Step, scenario: IsolationScenario): Steps {
  if (step.kind !== 'split' || scenario.flaw === 'no bulkhead downstream of a split') return [step]
  const bulkhead = bulkheadOf({ ...scenario, share: MAX_PARTS })
  return step.through ? [{ ...step, through: [...bulkhead, ...step.through] }] : [step, ...bulkhead]
}

/** A busy queue starves those with a lower priority, and a lane that is reserved for another queue is not a spare one. */
function inputsOf({ pipeline: { inputs }, flaw }: IsolationScenario): Pipeline['inputs'] {
  if (flaw === 'priorities or a reserve in a merge') return inputs
  return inputs.map((input) => ({ ...input, options: input.options && { weight: input.options.weight } }))
}

/** Workers poll for room, and take no turns. So a target that they share must not stay full. */
function targetsOf({ pipeline: { targets }, workers = 1, flaw }: IsolationScenario): Pipeline['targets'] {
  if (workers === 1 || flaw === 'several workers at a full target') return targets
  return targets?.map(({ name }) => ({ name, maxLength: 100_000 }))
}

function batchedByTenant(step: Step, { flaw }: IsolationScenario): Step {
  if (!('batch' in step) || !step.batch) return step
  return { ...step, batch: { ...step.batch, by: flaw === 'batches of mixed tenants' ? undefined : 'tenantOf' } }
}

function bulkheadOf({ share, flaw }: IsolationScenario): Steps {
  const lookAhead = flaw === 'a backlog beyond lookAhead' ? ', lookAhead: 4' : ''
  return flaw === 'no bulkhead' ? [] : [operator(`bulkhead({ concurrency: ${share}${lookAhead} })`)]
}

function flawedSteps({ flaw }: IsolationScenario): Steps {
  if (flaw === 'a circuitBreaker') return [operator(CIRCUIT)]
  if (flaw === 'a rateLimit without spare capacity') return [operator('rateLimit({ limit: 2, perMs: 1000 })')]
  return flaw === 'a oneAtATime across tenants' ? [operator('oneAtATime({ by: app.keyOf })')] : []
}

function operator(code: string): Step {
  return { kind: 'policy', code }
}
