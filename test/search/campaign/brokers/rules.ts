/** What must hold for a round on a broker. The rules read only the notes, and the dead letters in the place that the user has named. */
import type { Violation } from '../../workload/checker/check.ts'
import type { AppNote } from '../../workload/pipelines/app.ts'
import { Fate, idOf, missing } from '../../workload/pipelines/model.ts'
import { allStepsOf, type Pipeline } from '../../workload/pipelines/pipeline.ts'
import { BROKERS, MAX_DELIVERIES, type Plan } from './plan.ts'

export type Note =
  | AppNote
  | { type: 'warned'; code: string; message: string }
  /** A worker's pipeline has stopped. */
  | { type: 'ended' }
  | { type: 'released' | 'circuit-opened' }
  /** The adapter has passed on the first delivery of a message. */
  | { type: 'arrived'; input: string; id: string }
  /** The broker has confirmed the message. `at` is the time of the call. */
  | { type: 'sent'; id: string; isJson: boolean }
  | { type: 'fault'; kind: string; target: string; ms: number }
  | { type: 'broken'; rule: string; detail: string }

export type Entry = Note & { at: number; process: string }

/** When each dead letter was moved, and in which attempt, by its id. */
export type DeadLetters = ReadonlyMap<string, { readonly at: number; readonly attempt: number }>

/** For so long after a fault, a broker may still hand a message to a request or a connection that is gone. */
const AFTERMATH_MS = 10_000

/** The body of a message is its id, in quotes if it is JSON. */
export function idIn(body: Uint8Array): string {
  return new TextDecoder().decode(body).replaceAll('"', '')
}

export class Ledger {
  readonly sent: (Entry & { type: 'sent' })[]
  readonly #history: readonly Entry[]
  readonly #faults: (Entry & { type: 'fault' })[]
  readonly #pipeline: Pipeline
  readonly #keepsOrder: boolean
  readonly #refused: DeadLetters
  /** The calls that have finished for each message, each as `step payload`, by the process that made them. */
  readonly #finished = new Map<string, Map<string, string[]>>()
  /** The attempts of each message: when each began, and whether user code has sent the message back. */
  readonly #runs = new Map<string, Map<number, { readonly at: number; wentBack: boolean }>>()

  constructor(history: readonly Entry[], { pipeline, broker }: Plan, refused: DeadLetters) {
    this.#history = history
    this.#faults = history.filter((entry) => entry.type === 'fault')
    this.#pipeline = pipeline
    this.#keepsOrder = BROKERS[broker].keepsOrder
    this.#refused = refused
    this.sent = history.filter((entry) => entry.type === 'sent')
    for (const entry of history)
      if ('items' in entry) for (const { payload, attempt } of entry.items) this.#add(entry, payload, attempt)
  }

  /** The messages that are not among the dead letters, and for which no process has finished all calls. */
  get open(): string[] {
    return this.sent.map(({ id }) => id).filter((id) => !this.#refused.has(id) && !this.#isDone(id))
  }

  /** The attempts that began before a fault came near their message. An attempt is due if it is the first, or follows a failure. */
  get undisturbedRuns(): { id: string; isDue: boolean }[] {
    return this.sent.flatMap(({ id, at: sentAt }) => {
      const runs = this.#runs.get(id) ?? new Map()
      return [...runs]
        .filter(([, { at }]) => !this.#isDisturbed(sentAt, at))
        .map(([attempt]) => ({ id, isDue: attempt === 1 || runs.get(attempt - 1)?.wentBack === true }))
    })
  }

  /** The messages whose first delivery has reached a worker after that of a later message. Faults excuse nothing here. */
  get overtaken(): string[] {
    const places = new Map(this.sent.map(({ id }, place) => [id, place]))
    const latest = new Map<string, number>()
    return this.#history.flatMap((entry) => {
      if (entry.type !== 'arrived' || !places.has(entry.id)) return []
      const [reader, place] = [`${entry.process} ${entry.input}`, places.get(entry.id) as number]
      if (place < (latest.get(reader) ?? 0)) return [entry.id]
      latest.set(reader, place)
      return []
    })
  }

  /**
   * The dead letters that could have succeeded. Only a fault or a filter's requeue can use up the deliveries of such a message,
   * because passing failures end after two attempts.
   */
  get healthyDeadLetters(): { id: string; isExcused: boolean }[] {
    const requeues = allStepsOf(this.#pipeline).some((step) => step.kind === 'filter' && step.otherwise === 'requeue')
    return this.sent.flatMap(({ id, at: sentAt, isJson }) => {
      const letter = this.#refused.get(id)
      if (!letter || !isJson || new Fate(this.#pipeline, id).isDoomed) return []
      return [{ id, isExcused: letter.attempt >= MAX_DELIVERIES && (requeues || this.#isDisturbed(sentAt, letter.at)) }]
    })
  }

  get violations(): Violation[] {
    const repeated = this.undisturbedRuns.filter(({ isDue }) => !isDue).map(({ id }) => id)
    const misplaced = this.healthyDeadLetters.filter(({ isExcused }) => !isExcused).map(({ id }) => id)
    const byRule = {
      'each message is done, or in the place for dead letters': this.open,
      'a healthy message is a dead letter only if faults have used up its deliveries': misplaced,
      'without a fault, only a failure or a requeue costs a delivery': repeated,
      'a worker gets the first deliveries of a queue in their order': this.#keepsOrder ? this.overtaken : [],
    }
    return [
      ...this.#history.filter((entry) => entry.type === 'broken').map(({ rule, detail }) => ({ rule, detail })),
      ...Object.entries(byRule).flatMap(([rule, ids]) =>
        ids.length > 0 ? [{ rule, detail: `not ${ids.join(', ')}` }] : [],
      ),
    ]
  }

  #isDisturbed(from: number, to: number): boolean {
    return this.#faults.some(({ at, ms }) => at <= to && from <= at + ms + AFTERMATH_MS)
  }

  #isDone(id: string): boolean {
    const { calls, isDoomed } = new Fate(this.#pipeline, id)
    return !isDoomed && [...(this.#finished.get(id)?.values() ?? [])].some((done) => missing(calls, done).length === 0)
  }

  #add({ type, at, process, step }: Entry & { step: string }, payload: string, attempt: number): void {
    const id = idOf(payload)
    const runs = this.#runs.get(id) ?? new Map()
    const run = runs.get(attempt) ?? { at, wentBack: false }
    run.wentBack ||= type === 'failed' || type === 'sent back'
    this.#runs.set(id, runs.set(attempt, run))
    if (type !== 'finished') return
    const byProcess = this.#finished.get(id) ?? new Map<string, string[]>()
    this.#finished.set(id, byProcess.set(process, [...(byProcess.get(process) ?? []), `${step} ${payload}`]))
  }
}
