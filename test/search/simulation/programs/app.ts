/** The `app` of a generated function. Each call of the function gets a new one, which notes what each place receives. */
import {
  type Closure,
  type DoOptions,
  NonRetryableError,
  type Run,
  type StepOptions,
  type Task,
  type Workflow,
} from 'millrace/workflow'
import type { Job, Journal } from './journal.ts'
import type { Work } from './program.ts'
import { PLANNED, placeIn, type Result, type Service } from './service.ts'

export const MIX_UP = 'a mix-up'

export interface Input {
  readonly function: string
  readonly place: string
  readonly lives: readonly string[]
  readonly mixUp?: string | undefined
}

/** The objects of the worker that calls the function. */
interface Host {
  readonly workflow: Workflow<Input, Result>
  readonly task: Task<Job, Result>
  readonly service: Service
  /** The worker has `afterAbort: 'discard'`. */
  readonly discards: boolean
  readonly childKeys: readonly string[] | undefined
  /** The options of each message for the task. */
  readonly ofMessages: StepOptions | undefined
}

export class App {
  readonly host: Host
  readonly run: Run
  readonly input: Input
  readonly workflow: Host['workflow']
  readonly task: Host['task']
  /** The conditions of a program read this. All branches write it, so it also depends on the order of their results. */
  isLastResultOdd = false
  /**
   * The first result that has gone to a wrong call. A worker may try a replay and drop it, so a mix-up counts only where it leaves
   * the function: in a job, or in the end of the run.
   */
  mixUp: string | undefined
  readonly #journal: Journal
  readonly #lives: readonly string[]
  readonly #sides: Record<string, boolean> = {}
  readonly #values = new Set<string>()

  constructor(host: Host, run: Run, input: Input) {
    this.host = host
    this.run = run
    this.input = input
    this.workflow = host.workflow
    this.task = host.task
    this.#journal = host.service.journal
    this.mixUp = input.mixUp
    this.#lives = [run.uuid(), ...input.lives]
  }

  // --- all that the function passes to its run

  effect(at: string, work: Job['work']): Job {
    return {
      run: this.run.id,
      place: this.#placeOf(at),
      work,
      lives: this.#lives,
      sides: { ...this.#sides },
      mixUp: this.mixUp,
    }
  }

  /** The inputs of a map. Only the second one can fail. */
  effects(at: string, work: Work): Job[] {
    return [{}, work, { ...work, fails: undefined }].map((each, index) => this.effect(`${at}:${index}`, each))
  }

  reversal(at: string, work: Work): Job {
    return { ...this.effect(`undo ${at}`, work), reverses: this.#placeOf(at) }
  }

  closure(job: Job, options: DoOptions = {}): [Closure<Result>, DoOptions] {
    const giveUp = (reason: string): Promise<never> => Promise.reject(new NonRetryableError(reason))
    const { service, discards } = this.host
    const tenant = job.work.hasTenant ? job.place : undefined
    const mustDiscard = job.work.atAbort === 'returns half' && !discards
    return [
      (context) => service.perform(job, context, { tenant, discards: true, giveUp }),
      { retry: { baseMs: 20 }, ...(mustDiscard && { afterAbort: 'discard' }), ...options },
    ]
  }

  asTenant<T>(at: string, call: () => T): T {
    return this.host.service.tenants.run(this.#placeOf(at), call)
  }

  child(at: string, name: string): Input {
    return { mixUp: this.mixUp, function: name, place: this.#placeOf(at), lives: this.#lives }
  }

  /** Each statement has one of the keys of the scenario. Without them a child inherits its key. */
  ofChild(statement: number): StepOptions | undefined {
    const key = this.host.childKeys?.[statement % this.host.childKeys.length]
    return key ? { key } : undefined
  }

  get ofMessages(): StepOptions | undefined {
    return this.host.ofMessages
  }

  error(): Error {
    return new Error(PLANNED)
  }

  resultOfRun(): Result {
    return { place: this.input.place, life: this.#lives[0], isOdd: this.isLastResultOdd }
  }

  // --- the answers of the run

  async result(at: string, step: Promise<Result>): Promise<void> {
    this.#take(at, await this.#checkFailure(at, step))
  }

  async results(at: string, step: Promise<(Result | { state: string; result?: Result })[]>): Promise<void> {
    for (const [index, each] of (await this.#checkFailure(at, step)).entries())
      if (!('state' in each)) this.#take(`${at}:${index}`, each)
      else if (each.state === 'done') this.#take(`${at}:${index}`, each.result)
  }

  async value(at: string, step: Promise<string | { name: string; value: string } | undefined>): Promise<void> {
    const got = await step
    this.isLastResultOdd = got !== undefined
    if (got === undefined) return
    const { name, value } = typeof got === 'string' ? { name: '', value: got } : got
    if (this.#values.has(value) || !value?.startsWith(name))
      this.#journal.break('a value goes to one wait', `${this.#placeOf(at)} got ${JSON.stringify(got)}`)
    this.#values.add(value)
    this.#journal.note({ type: 'used', run: this.run.id, place: this.#placeOf(at), value })
  }

  takes(change: string, side: boolean): boolean {
    if (this.#sides[change] === !side)
      this.#journal.break('a change has one answer in a run', `${change} in run ${this.run.id}`)
    this.#sides[change] = side
    return side
  }

  #take(at: string, result: Result | undefined): void {
    this.host.service.expectTenant(`the function at ${this.#placeOf(at)}`)
    this.isLastResultOdd = result?.isOdd ?? false
    if (result?.place !== this.#placeOf(at)) this.mixUp ??= `${MIX_UP}: ${this.#placeOf(at)} got ${result?.place}`
  }

  /** A planned failure names its place, which lies inside a map or a child run if the step is one. */
  #checkFailure<T>(at: string, step: Promise<T>): Promise<T> {
    return step.catch((error: Error) => {
      const place = this.#placeOf(at)
      const from = placeIn(error.message) ?? place
      if (from !== place && !from.startsWith(`${place}/`) && !from.startsWith(`${place}:`))
        this.mixUp ??= `${MIX_UP}: ${place} got the failure of ${from}`
      throw error
    })
  }

  #placeOf(at: string): string {
    return `${this.input.place}/${at}`
  }
}
