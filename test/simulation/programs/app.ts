/** The `app` of a generated function. Each call of the function gets a new one, which notes what each place receives. */
import { type Closure, type DoOptions, NonRetryableError, type Run, type Task, type Workflow } from 'millrace/workflow'
import type { Job, Journal } from './journal.js'
import type { Work } from './program.js'
import { PLANNED, type Result, type Service } from './service.js'

export interface Input {
  readonly function: string
  readonly place: string
  readonly lives: readonly string[]
}

export class App {
  /** The conditions of a program read this. All branches write it, so it also depends on the order of their results. */
  isLastResultOdd = false
  readonly #journal: Journal
  readonly #lives: readonly string[]
  readonly #sides: Record<string, boolean> = {}

  constructor(
    readonly workflow: Workflow<Input, Result>,
    readonly task: Task<Job, Result>,
    readonly service: Service,
    readonly run: Run,
    readonly input: Input,
  ) {
    this.#journal = service.journal
    this.#lives = [run.uuid(), ...input.lives]
  }

  // --- the arguments of steps

  effect(at: string, work: Job['work']): Job {
    return { run: this.run.id, place: this.#placeOf(at), work, lives: this.#lives, sides: { ...this.#sides } }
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
    return [(context) => this.service.perform(job, context, giveUp), { retry: { baseMs: 20 }, ...options }]
  }

  child(at: string, name: string): Input {
    return { function: name, place: this.#placeOf(at), lives: this.#lives }
  }

  error(): Error {
    return new Error(PLANNED)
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

  async value(at: string, step: Promise<string | undefined>): Promise<void> {
    const value = await step
    this.isLastResultOdd = value !== undefined
    if (value !== undefined) this.#journal.note({ type: 'used', run: this.run.id, place: this.#placeOf(at), value })
  }

  takes(change: string, side: boolean): boolean {
    if (this.#sides[change] === !side)
      this.#journal.break('a change has one answer in a run', `${change} in run ${this.run.id}`)
    this.#sides[change] = side
    return side
  }

  #take(at: string, result: Result | undefined): void {
    this.isLastResultOdd = result?.isOdd ?? false
    this.#journal.note({ type: 'got', run: this.run.id, place: this.#placeOf(at), from: `${result?.place}` })
  }

  /** A planned failure names its place, which lies inside a map or a child run if the step is one. */
  #checkFailure<T>(at: string, step: Promise<T>): Promise<T> {
    return step.catch((error: Error) => {
      const place = this.#placeOf(at)
      const from = /<(.+?)>/.exec(error.message)?.[1] ?? place
      if (from !== place && !from.startsWith(`${place}/`) && !from.startsWith(`${place}:`))
        this.#journal.note({ type: 'got', run: this.run.id, place, from: `the failure of ${from}` })
      throw error
    })
  }

  #placeOf(at: string): string {
    return `${this.input.place}/${at}`
  }
}
