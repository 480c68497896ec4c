/**
 * What a reader of the manual expects of a pipeline. It knows nothing of the engine.
 *
 * A payload is the path of a message through the steps: `a7/map1/split2.0` is the first part of message `a7`. All choices that must
 * be the same in each attempt depend on that path alone.
 */
import {
  batchOf,
  handlersIn,
  type Input,
  isFork,
  lanesOf,
  type Pipeline,
  type Rate,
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

export const TROUBLED_KEY = 'troubled'
/** The numbers of the troubled tenant's messages begin here. */
export const FIRST_TROUBLED = 100_000

export function numberOf(payload: string): number {
  return Number.parseInt(payload.slice(1), 10)
}

export function isTroubled(payload: string): boolean {
  return numberOf(payload) >= FIRST_TROUBLED
}

/** The key of a message in its queue. */
export function tenantOf(payload: string, keys: number): string {
  return isTroubled(payload) ? TROUBLED_KEY : `key${numberOf(payload) % keys}`
}

export function workFor(payloads: readonly string[], work: Work): Work {
  return work.troubled && payloads.some(isTroubled) ? { ...work, ...work.troubled } : work
}

export type PartCounts = Pick<Split, 'minParts' | 'maxParts' | 'troubledParts'>

export function partsOf(name: string, payload: string, split: PartCounts): string[] {
  const { minParts = 0, maxParts, troubledParts } = split
  const usual = minParts + Math.floor(hash('parts', name, payload) * (maxParts - minParts + 1))
  const length = troubledParts && isTroubled(payload) ? troubledParts : usual
  return Array.from({ length }, (_, index) => `${payload}/${name}.${index}`)
}

export function branchOf(name: string, payload: string, branches: number, isByTenant?: true): number {
  if (isByTenant) return Number(isTroubled(payload))
  return Math.floor(hash('branch', name, payload) * branches)
}

/** The messages of a queue take turns with their keys, and so do the parts of a message. */
export function keyOf(payload: string, keyCount: number): number {
  const numbers = payload.match(/(?<=^[a-z]|\.)\d+/g) ?? []
  return numbers.reduce((sum, number) => sum + Number(number), 0) % keyCount
}

/** The cost of these deliveries. It depends only on their messages, so a later step can tell it too. */
export function costOf(payloads: readonly string[], { min, max }: NonNullable<Rate['cost']>): number {
  return payloads.reduce((sum, payload) => sum + min + Math.floor(hash('cost', idOf(payload)) * (max - min + 1)), 0)
}

export function passes(name: string, payload: string): boolean {
  return hash('filter', name, payload) < 0.85
}

export function isPoisonFor(name: string, payload: string, work: Work): boolean {
  const { poison = 0 } = workFor([payload], work)
  return poison > 0 && hash('poison', name, payload) < poison
}

/** The way of one message through a pipeline. */
export class Fate {
  /** The calls that must have finished before the ack, each as `step payload`. A call behind a `broadcast` can stand twice. */
  readonly calls: string[] = []
  /** The calls that work on a part: behind a split or a `broadcast`. */
  readonly callsOfParts = new Set<string>()
  /** For each `mapParts`, as `step payload`: the calls that must finish before the whole goes on, and the results that it then has. */
  readonly rejoins = new Map<string, { readonly calls: string[]; readonly results: string[] }>()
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
    if (isFork(step)) {
      this.#hasParts ||= step.kind === 'broadcast'
      const taken = branchOf(step.name, payload, step.branches.length, step.isByTenant)
      const branches = step.branches.filter((_, index) => step.kind === 'broadcast' || index === taken)
      return branches.flatMap((steps) => this.#follow(steps, [payload]))
    }
    if (!('work' in step)) return [payload]
    this.#call(step.name, payload, step.work)
    this.#hasParts ||= step.kind === 'split'
    if (step.kind === 'map') return [`${payload}/${step.name}`]
    if (step.kind === 'split') return this.#split(step, payload)
    if (step.kind !== 'filter') return []
    if (step.otherwise === 'requeue' || passes(step.name, payload)) return [payload]
    this.isDoomed ||= step.otherwise === 'dead-letter'
    return []
  }

  #split(step: Split, payload: string): string[] {
    const parts = partsOf(step.name, payload, step)
    if (!step.through) return parts
    const from = this.calls.length - 1
    const results = this.#follow(step.through, parts)
    this.rejoins.set(`${step.name} ${payload}`, { calls: this.calls.slice(from), results })
    return [`${payload}/${step.name}`]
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
  const own = (heldByLanes(step) + waiting) * (batchOf(step)?.size ?? 1)
  if (step.kind !== 'split' || !step.through) return own
  // The end of `mapParts` takes one part at a time. As many messages as were open may wait behind it.
  return 2 * (own + roomOf(step.through, 1) + rejoined(step.through, 1) + 1)
}

/** A lane of `mapBatch` makes its next call while its last results leave. */
function heldByLanes(step: Step): number {
  return (lanesOf(step) ?? 0) * (step.kind === 'map' && step.batch ? 2 : 1)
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
