/**
 * What a reader of the manual expects of a pipeline. It knows nothing of the engine.
 *
 * A payload is the path of a message through the steps: `a7/map1/split2.0` is the first part of message `a7`. All choices that must
 * be the same in each attempt depend on that path alone.
 */
import {
  type Fork,
  type Input,
  isFork,
  type Pipeline,
  type Rate,
  type Split,
  type Step,
  type Steps,
  type Work,
} from './pipeline.ts'

/** From 0 to 1, and always the same for the same words. */
function hash(...words: string[]): number {
  let sum = 0x811c9dc5
  for (const character of words.join(' ')) sum = Math.imul(sum ^ character.charCodeAt(0), 0x01000193)
  return (Math.imul(sum ^ (sum >>> 15), 0x85ebca6b) >>> 0) / 2 ** 32
}

export function idOf(payload: string): string {
  return payload.split('/', 1)[0] as string
}

/** Whether a payload, or a call as `step payload`, belongs to a row or to a part of it. */
export function isOfRow(call: string, row: string): boolean {
  return `${call}/`.startsWith(`${row}/`, call.indexOf(' ') + 1)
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
  /** The calls for the parts of a resumable step. They may have finished in an earlier delivery. */
  readonly resumableCalls = new Set<string>()
  /** The parts of each split. */
  readonly splits: { readonly step: Split; readonly rows: readonly string[] }[] = []
  /** The calls of each branch of a resumable `broadcast` that ends with a handler. */
  readonly resumableBranches: string[][] = []
  /** The payloads that always fail. */
  readonly bad: string[] = []
  #hasParts = false
  #resumes = false

  constructor({ inputs, steps, body }: Pipeline, id: string) {
    const input = inputs.find(({ queue }) => id.startsWith(queue)) as Input
    const left = this.#follow([...input.steps, ...steps], [id])
    for (const payload of left) this.#call('body', payload, body)
  }

  /** The message can only end as a dead letter, unless its bad parts are set aside. */
  get isDoomed(): boolean {
    return this.bad.length > 0
  }

  /** Returns the payloads of the deliveries that come out of the steps. */
  #follow(steps: Steps, payloads: string[]): string[] {
    return steps.reduce((left, step) => left.flatMap((payload) => this.#pass(step, payload)), payloads)
  }

  #pass(step: Step, payload: string): string[] {
    if (isFork(step)) return this.#fork(step, payload)
    if (!('work' in step)) return [payload]
    this.#call(step.name, payload, step.work)
    this.#hasParts ||= step.kind === 'split'
    if (step.kind === 'map') return [`${payload}/${step.name}`]
    if (step.kind === 'split') return this.#split(step, payload)
    if (step.kind !== 'filter') return []
    if (step.otherwise === 'requeue' || passes(step.name, payload)) return [payload]
    if (step.otherwise === 'dead-letter') this.bad.push(payload)
    return []
  }

  #fork({ kind, name, branches, isByTenant, resumable }: Fork, payload: string): string[] {
    if (kind === 'route')
      return this.#follow(branches[branchOf(name, payload, branches.length, isByTenant)] as Steps, [payload])
    this.#hasParts = true
    if (resumable) this.#resumes = true
    return branches.flatMap((steps) => {
      const from = this.calls.length
      const left = this.#follow(steps, [payload])
      if (resumable && left.length === 0) this.resumableBranches.push(this.calls.slice(from))
      return left
    })
  }

  #split(step: Split, payload: string): string[] {
    const parts = partsOf(step.name, payload, step)
    this.splits.push({ step, rows: parts })
    if (step.resumable) this.#resumes = true
    if (!step.through) return parts
    const from = this.calls.length - 1
    const results = this.#follow(step.through, parts)
    if (step.resumable) this.#resumes = false
    this.rejoins.set(`${step.name} ${payload}`, { calls: this.calls.slice(from), results })
    return [`${payload}/${step.name}`]
  }

  #call(name: string, payload: string, work: Work): void {
    this.calls.push(`${name} ${payload}`)
    if (this.#hasParts) this.callsOfParts.add(`${name} ${payload}`)
    if (this.#resumes) this.resumableCalls.add(`${name} ${payload}`)
    if (isPoisonFor(name, payload, work)) this.bad.push(payload)
  }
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
