/** What must hold for a round on a broker. The rules read only the notes, and the dead letters in the place that the user has named. */
import type { Violation } from '../../workload/checker/check.js'
import type { AppNote } from '../../workload/pipelines/app.js'
import { Fate, idOf, missing } from '../../workload/pipelines/model.js'
import { allStepsOf, type Pipeline } from '../../workload/pipelines/pipeline.js'
import { MAX_DELIVERIES } from './plan.js'

export type Note =
  | AppNote
  | { type: 'warned'; code: string; message: string }
  /** A worker's pipeline has stopped. */
  | { type: 'ended' }
  /** The broker has confirmed the message. `at` is the time of the call. */
  | { type: 'sent'; id: string; isJson: boolean }
  | { type: 'fault'; kind: string; target: string; ms: number }
  | { type: 'broken'; rule: string; detail: string }

export type Entry = Note & { at: number; process: string }

/** When each dead letter was moved, and in which attempt, by its id. */
export type DeadLetters = ReadonlyMap<string, { readonly at: number; readonly attempt: number }>

/** For so long after a fault, a broker may still hand a message to a request or a connection that is gone. */
const AFTERMATH_MS = 10_000

export class Ledger {
  readonly sent: (Entry & { type: 'sent' })[]
  readonly #history: readonly Entry[]
  readonly #faults: (Entry & { type: 'fault' })[]
  readonly #pipeline: Pipeline
  readonly #refused: DeadLetters
  /** The calls that have finished for each message, each as `step payload`, by the process that made them. */
  readonly #finished = new Map<string, Map<string, string[]>>()
  readonly #firstRuns = new Map<string, { at: number; attempt: number }>()

  constructor(history: readonly Entry[], pipeline: Pipeline, refused: DeadLetters) {
    this.#history = history
    this.#faults = history.filter((entry) => entry.type === 'fault')
    this.#pipeline = pipeline
    this.#refused = refused
    this.sent = history.filter((entry) => entry.type === 'sent')
    for (const entry of history)
      if ('items' in entry) for (const { payload, attempt } of entry.items) this.#add(entry, payload, attempt)
  }

  /** The messages that are not among the dead letters, and for which no process has finished all calls. */
  get open(): string[] {
    return this.sent.map(({ id }) => id).filter((id) => !this.#refused.has(id) && !this.#isDone(id))
  }

  /** The first run of each message that no fault has come near. */
  get undisturbedRuns(): { id: string; attempt: number }[] {
    return this.sent.flatMap(({ id, at: sentAt }) => {
      const run = this.#firstRuns.get(id)
      return !run || this.#isDisturbed(sentAt, run.at) ? [] : [{ id, attempt: run.attempt }]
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
    const repeated = this.undisturbedRuns.filter(({ attempt }) => attempt > 1).map(({ id }) => id)
    const misplaced = this.healthyDeadLetters.filter(({ isExcused }) => !isExcused).map(({ id }) => id)
    const byRule = {
      'each message is done, or in the place for dead letters': this.open,
      'a healthy message is a dead letter only if faults have used up its deliveries': misplaced,
      'without a fault, a first run has attempt 1': repeated,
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
    if (!this.#firstRuns.has(id)) this.#firstRuns.set(id, { at, attempt })
    if (type !== 'finished') return
    const byProcess = this.#finished.get(id) ?? new Map<string, string[]>()
    this.#finished.set(id, byProcess.set(process, [...(byProcess.get(process) ?? []), `${step} ${payload}`]))
  }
}
