/**
 * What a reader of the manual expects of a pipeline. It knows nothing of the engine.
 *
 * A payload is the path of a message through the steps: `a7/map1/split2.0` is the first part of message `a7`. All choices that must
 * be the same in each attempt depend on that path alone.
 */
import {
  allStepsOf,
  handlersIn,
  type Input,
  isFork,
  type Pipeline,
  type Split,
  type Step,
  type Steps,
  stepsIn,
  type Work,
} from './pipeline.js'

/** From 0 to 1, and always the same for the same words. */
function hash(...words: string[]): number {
  let sum = 0x811c9dc5
  for (const character of words.join(' ')) sum = Math.imul(sum ^ character.charCodeAt(0), 0x01000193)
  return (Math.imul(sum ^ (sum >>> 15), 0x85ebca6b) >>> 0) / 2 ** 32
}

export function idOf(payload: string): string {
  return payload.split('/', 1)[0] as string
}

export function partsOf(name: string, payload: string, split: Pick<Split, 'minParts' | 'maxParts'>): string[] {
  const { minParts = 0, maxParts } = split
  const length = minParts + Math.floor(hash('parts', name, payload) * (maxParts - minParts + 1))
  return Array.from({ length }, (_, index) => `${payload}/${name}.${index}`)
}

export function branchOf(name: string, payload: string, branches: number): number {
  return Math.floor(hash('branch', name, payload) * branches)
}

export function passes(name: string, payload: string): boolean {
  return hash('filter', name, payload) < 0.85
}

export function isPoisonFor(name: string, payload: string, { poison = 0 }: Work): boolean {
  return poison > 0 && hash('poison', name, payload) < poison
}

/** The way of one message through a pipeline. */
export class Fate {
  /** The calls that must have finished before the ack, each as `step payload`. A call behind a `broadcast` can stand twice. */
  readonly calls: string[] = []
  /** The calls that work on a part: behind a split or a `broadcast`. */
  readonly callsOfParts = new Set<string>()
  /** The message can only end as a dead letter. */
  isDoomed = false
  #hasParts = false

  constructor({ inputs, steps, body }: Pipeline, id: string) {
    const input = inputs.find(({ queue }) => id.startsWith(queue)) as Input
    const left = this.#follow([...input.steps, ...steps], [id])
    for (const payload of left) this.#call('body', payload, body)
  }

  /** Returns the payloads of the deliveries that come out of the steps. */
  #follow(steps: Steps, payloads: string[]): string[] {
    return steps.reduce((left, step) => left.flatMap((payload) => this.#pass(step, payload)), payloads)
  }

  #pass(step: Step, payload: string): string[] {
    if ('code' in step) return [payload]
    if (isFork(step)) {
      this.#hasParts ||= step.kind === 'broadcast'
      const taken = branchOf(step.name, payload, step.branches.length)
      const branches = step.branches.filter((_, index) => step.kind === 'broadcast' || index === taken)
      return branches.flatMap((steps) => this.#follow(steps, [payload]))
    }
    this.#call(step.name, payload, step.work)
    this.#hasParts ||= step.kind === 'split'
    if (step.kind === 'map') return [`${payload}/${step.name}`]
    if (step.kind === 'split') return partsOf(step.name, payload, step)
    if (step.kind !== 'filter') return []
    if (step.otherwise === 'requeue' || passes(step.name, payload)) return [payload]
    this.isDoomed ||= step.otherwise === 'dead-letter'
    return []
  }

  #call(name: string, payload: string, work: Work): void {
    this.calls.push(`${name} ${payload}`)
    if (this.#hasParts) this.callsOfParts.add(`${name} ${payload}`)
    this.isDoomed ||= isPoisonFor(name, payload, work)
  }
}

/** A stream of Node in object mode buffers 16 values on each side, and has one more in its hands. */
const STREAM_BUFFERS = 2 * (16 + 1)

/** The most messages that one consumer of the pipeline may hold: the capacities of its steps add up. */
export function capacityOf(drawn: Pipeline): number {
  const isBehindStage = drawn.inputs.some((input) => hasStage(input.steps))
  const pipeline = { ...drawn, steps: withNextBatches(drawn.steps, isBehindStage) }
  const { inputs, merge, steps, way } = pipeline
  const sources = inputs.length
  const ofBody = way === 'subscriber' ? sources : way === 'loop' || way === 'forEach' ? 1 : STREAM_BUFFERS
  const ofMerge = merge === 'rx.merge' && sources > 1 ? sources : 0
  const sum = allStepsOf(pipeline).reduce(
    (sum, step) => sum + roomIn(step, sources),
    ofMerge + (handlersIn(steps).length > 0 ? 0 : ofBody),
  )
  const ofInputs = inputs.reduce((more, input) => more + rejoined(input.steps, sum), 0)
  return sum + ofInputs + rejoined(steps, ofBody)
}

/** Behind a stage or a `broadcast`, the next batch of each lane fills meanwhile. It takes as much room as one more lane. */
function withNextBatches(steps: Steps, isBehindStage: boolean): Steps {
  return steps.map((step, index) => {
    const isBehind = isBehindStage || step.kind === 'broadcast' || hasStage(steps.slice(0, index))
    if (isFork(step)) return { ...step, branches: step.branches.map((branch) => withNextBatches(branch, isBehind)) }
    return step.kind === 'handler' && step.batch && isBehind ? { ...step, lanes: 2 * step.lanes } : step
  })
}

function hasStage(steps: Steps): boolean {
  return stepsIn(steps).some(({ kind }) => kind === 'map' || kind === 'split' || kind === 'broadcast')
}

/** Each branch without a handler requests as many messages as the next step with lanes. `atEnd` is the demand behind the steps. */
function rejoined(steps: Steps, atEnd: number): number {
  let [demand, more] = [atEnd, 0]
  for (const step of steps.toReversed()) {
    if (isFork(step)) {
      const isOpen = handlersIn([step]).length === 0
      more += step.branches.reduce((sum, branch) => sum + rejoined(branch, demand), 0)
      more += isOpen ? step.branches.length * demand : 0
      const own = allStepsOf({ inputs: [], steps: [step] } as never).reduce((sum, each) => sum + roomIn(each, 1), 0)
      demand = own + (isOpen ? step.branches.length * demand : 0)
    } else if (step.kind !== 'rxjs') demand = roomIn(step, 1) || demand
  }
  return more
}

/** An operator of RxJS cannot ask for a message, so each source may offer it one more. */
function roomIn(step: Step, sources: number): number {
  if (step.kind === 'broadcast') return step.branches.length - 1
  if (step.kind === 'rxjs') return sources
  if (step.kind === 'map' || step.kind === 'split')
    return (step.options?.concurrency ?? (step.kind === 'map' ? 0 : 1)) + (step.options?.prefetch ?? 0)
  if (step.kind !== 'handler') return 0
  const waiting = step.operator === 'rx.mergeMap' ? sources : (step.options?.prefetch ?? 0)
  return (step.lanes + waiting) * (step.batch?.size ?? 1)
}

/** The items of `wanted` that `present` lacks, or has less often. */
export function missing(wanted: readonly string[], present: readonly string[]): string[] {
  const counts = new Map<string, number>()
  for (const item of present) counts.set(item, (counts.get(item) ?? 0) + 1)
  return wanted.filter((item) => {
    const left = counts.get(item) ?? 0
    counts.set(item, left - 1)
    return left <= 0
  })
}
