/**
 * A generated pipeline as plain data. The simulator and the campaign on brokers both play it:
 *
 *   pipeline.ts  its shape
 *   draw.ts      draws one from a seed
 *   source.ts    prints it as JavaScript. That text is what runs
 *   app.ts       the functions that the text gives to the operators, and the notes that they write
 *   model.ts     what the manual lets a reader expect of it
 */

/** How the function of a step behaves. Failures and hangs are shares of the calls. */
export interface Work {
  /** The longest time that a call takes. */
  readonly ms?: number
  /** Each call takes that long. */
  readonly isSteady?: true
  /** The service behind the function takes so many calls in each period. A further call throws a `RetryAfter`. */
  readonly quota?: { readonly calls: number; readonly perMs: number }
  /** These calls throw, but only in the first two attempts of a message. */
  readonly fails?: number
  /** For this share of the payloads, each call throws. */
  readonly poison?: number
  /** These calls never end by themselves, but only in the first two attempts of a message. */
  readonly hangs?: number
  /** A call rejects as soon as its signal aborts. */
  readonly heedsSignal?: true
  /** The handler of a batch throws a `BatchError`, which names the deliveries at fault. */
  readonly namesFailures?: true
  /** Each call throws during an outage. */
  readonly canBeDown?: true
  /** What differs in a call for the troubled tenant. */
  readonly troubled?: Work
}

interface Options {
  readonly concurrency?: number
  readonly ordered?: true
  readonly timeoutMs?: number
  readonly prefetch?: number
}

interface Working {
  readonly name: string
  readonly work: Work
  readonly options?: Options
}

/** A `rateLimit`. */
export interface Rate {
  readonly kind: 'rate'
  readonly name: string
  readonly limit: number
  readonly perMs: number
  /** The cost of a delivery lies between these two. Default: the operator counts deliveries or batches. */
  readonly cost?: { readonly min: number; readonly max: number }
}

/** A `oneAtATime`, or with `concurrency` a `bulkhead`. */
export interface Keyed {
  readonly kind: 'keyed'
  readonly name: string
  readonly keyCount: number
  readonly lookAhead: number
  readonly concurrency?: number
}

export interface Batch {
  readonly size: number
  readonly withinMs: number
  /** A function of `App`. */
  readonly by?: 'keyOf' | 'tenantOf'
  readonly lookAhead?: number
  /** It stands behind the `batch`. */
  readonly rate?: Rate
}

/** With `batch` it is a `mapBatch`. A `mapPayload` without options has no lanes. */
export interface Mapping extends Working {
  readonly kind: 'map'
  readonly batch?: Batch
}

export interface Handler extends Working {
  readonly kind: 'handler'
  readonly operator: 'mergeMap' | 'mergeMapSettled' | 'rx.mergeMap'
  readonly lanes: number
  /** It has no lanes during `App.setPaused(true)`. */
  readonly canPause?: true
  readonly batch?: Batch
}

export interface Split extends Working {
  readonly kind: 'split'
  /** Default 0. */
  readonly minParts?: number
  readonly maxParts: number
  /** How many parts a delivery of the troubled tenant has. */
  readonly troubledParts?: number
  readonly isLazy?: true
  readonly resumable?: true
  /** The split yields a `checkpoint` after so many items, and seeks to it. */
  readonly pageSize?: number
  /** In the second delivery of a message, the items of each page come in reverse. */
  readonly changes?: true
  readonly setAside?: { readonly hasWhen?: true }
  /** Makes it a `mapParts`. A handler in these steps ends only the parts. */
  readonly through?: Steps
}

export interface Fork {
  readonly kind: 'route' | 'broadcast'
  readonly name: string
  /** Either each branch has a handler, or the deliveries of all branches go on to the next step. */
  readonly branches: readonly Steps[]
  /** A `route` sends the troubled tenant to its second branch, and all others to the first. */
  readonly isByTenant?: true
  readonly resumable?: true
}

export type Step =
  | Mapping
  | Split
  | Rate
  | Keyed
  | ({ readonly kind: 'filter'; readonly otherwise: 'ack' | 'requeue' | 'dead-letter' } & Working)
  /** These two pass each delivery on. */
  | { readonly kind: 'policy' | 'rxjs'; readonly code: string }
  | Fork
  | Handler
  /** Saves the results of the handlers before it. Our `mergeMap` may follow only `mergeMapSettled`. */
  | ({ readonly kind: 'tail'; readonly operator: 'rx.concatMap' | 'rx.bufferTime' | 'mergeMap' } & Working)

export type Steps = readonly Step[]

export interface Input {
  readonly queue: string
  readonly options?: { readonly weight?: number; readonly reserve?: number; readonly priority?: number }
  readonly steps: Steps
}

/** Each way to consume a flow, with the ways to stop it. */
export const STOPS = {
  run: ['sink signal', 'sink signal', 'source signal', 'source.stop'],
  collect: ['sink signal', 'source signal', 'source.stop'],
  forEach: ['sink signal', 'source signal', 'source.stop'],
  loop: ['break', 'source signal', 'source.stop'],
  subscriber: ['unsubscribe', 'source signal', 'source.stop'],
  'Readable.from': ['stream signal', 'writer fails', 'source signal', 'source.stop'],
  // Node tells a bare flow nothing of an abort or a failed writer. The flow warns of that, and names `Readable.from`.
  'stream.pipeline': ['source signal', 'source.stop'],
} as const

export type Way = keyof typeof STOPS

export interface Pipeline {
  readonly inputs: readonly Input[]
  /** What joins several inputs. */
  readonly merge: 'merge' | 'rx.merge'
  readonly ageing?: { readonly stepMs: number }
  readonly steps: Steps
  readonly way: Way
  readonly stop: (typeof STOPS)[Way][number]
  /** The body of the loop, the subscriber or the writer. It settles the deliveries that no handler has got. */
  readonly body: Work
  /** Turns `run` into a `toQueue` that waits for room in these queues. The body is its `map`. */
  readonly targets?: readonly { readonly name: string; readonly maxLength: number }[]
  /** Turns `run` into `runWorker`. */
  readonly isWorker?: true
  /** A sink passes a report to `App.onReport` at this interval. */
  readonly reportEveryMs?: number
}

export function isFork(step: Step): step is Fork {
  return 'branches' in step
}

/** The branches of a fork, or the pipeline inside a `mapParts`. */
export function innerOf(step: Step): readonly Steps[] {
  return isFork(step) ? step.branches : step.kind === 'split' && step.through ? [step.through] : []
}

export function batchOf(step: Step): Batch | undefined {
  return 'batch' in step ? step.batch : undefined
}

/** `undefined` for a step without lanes of its own. */
export function lanesOf(step: Step): number | undefined {
  if (step.kind === 'handler') return step.lanes
  if (step.kind !== 'map' && step.kind !== 'split') return undefined
  return step.options?.concurrency ?? (step.kind === 'split' || step.batch ? 1 : undefined)
}

/** The steps, and those inside them. */
export function stepsIn(steps: Steps): Step[] {
  return steps.flatMap((step) => [step, ...innerOf(step).flatMap(stepsIn)])
}

export function allStepsOf({ inputs, steps }: Pipeline): Step[] {
  return stepsIn([...inputs.flatMap((input) => input.steps), ...steps])
}

/** The steps that only whole messages reach. */
function stepsOfWholes({ inputs, steps }: Pipeline): Step[] {
  const makesParts = (step: Step): boolean =>
    step.kind === 'route'
      ? step.branches.flat().some(makesParts)
      : isFork(step) || (step.kind === 'split' && !step.through)
  const wholesIn = (list: Steps): Step[] =>
    list
      .slice(0, list.findIndex(makesParts) + 1 || undefined)
      .flatMap((step) => (step.kind === 'route' ? step.branches.flatMap(wholesIn) : step))
  return wholesIn([{ kind: 'route', name: 'merge', branches: inputs.map((input) => input.steps) }, ...steps])
}

/** A cursor belongs to a whole message, and keeps no results. */
export function canResume(step: Step, pipeline: Pipeline): boolean {
  const isFit = step.kind === 'split' ? !step.through || handlersIn(step.through).length > 0 : step.kind === 'broadcast'
  return isFit && stepsOfWholes(pipeline).some((each) => 'name' in each && 'name' in step && each.name === step.name)
}

/** Replaces each step, the inner ones first. */
export function changeSteps(pipeline: Pipeline, change: (step: Step) => Step | Steps): Pipeline {
  const changeInner = (step: Step): Step => {
    if (isFork(step)) return { ...step, branches: step.branches.map(changeAll) }
    return step.kind === 'split' && step.through ? { ...step, through: changeAll(step.through) } : step
  }
  const changeAll = (steps: Steps): Steps => steps.flatMap((step) => change(changeInner(step)))
  const inputs = pipeline.inputs.map((input) => ({ ...input, steps: changeAll(input.steps) }))
  return { ...pipeline, inputs, steps: changeAll(pipeline.steps) }
}

/** The handlers that end these steps. */
export function handlersIn(steps: Steps): Handler[] {
  return steps.flatMap((step) =>
    isFork(step) ? step.branches.flatMap(handlersIn) : step.kind === 'handler' ? step : [],
  )
}

/** False for a pipeline that no user would write. Only shrinking makes such a one. */
export function isWellFormed(pipeline: Pipeline): boolean {
  const { inputs, steps, way, targets } = pipeline
  if (allStepsOf(pipeline).some((step) => 'resumable' in step && step.resumable && !canResume(step, pipeline)))
    return false
  const hasHandlers = handlersIn(steps).length > 0
  const settles = targets ? !hasHandlers && targets.length > 0 : hasHandlers || !['run', 'collect'].includes(way)
  return settles && inputs.length > 0 && [steps, ...inputs.map((input) => input.steps)].every(isInOrder)
}

function isInOrder(steps: Steps): boolean {
  return steps.every((step, index) => {
    if (handlersIn(steps.slice(0, index)).length > 0 !== (step.kind === 'tail')) return false
    if (!isFork(step)) return innerOf(step).every(isInOrder)
    return (
      new Set(step.branches.map((each) => handlersIn(each).length > 0)).size === 1 && step.branches.every(isInOrder)
    )
  })
}
