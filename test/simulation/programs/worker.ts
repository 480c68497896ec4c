/** One process that works on the workflow and on its task, with one version of the program. */
import type { Delivery, Failure, MillraceWarning } from 'millrace'
import { type Run, Task, Workflow } from 'millrace/workflow'
import type { Link } from '../network.js'
import { App, type Input } from './app.js'
import type { Job } from './journal.js'
import type { ProgramScenario } from './scenario.js'
import type { Result, Service } from './service.js'
import type { Functions } from './source.js'

const LEASE_MS = 1_000

export class Worker {
  readonly #shutdown = new AbortController()

  constructor(
    readonly link: Link,
    readonly version: number,
    readonly functions: Functions,
  ) {}

  stop(): void {
    this.#shutdown.abort()
  }

  async work(scenario: ProgramScenario, service: Service): Promise<void> {
    const { graceMs, concurrency, afterAbort } = scenario
    const discards = afterAbort === 'discard'
    const { journal } = service
    const { version, functions } = this
    const onWarning = ({ code, message }: MillraceWarning): void => journal.note({ type: 'warned', code, message })
    const shared = { backend: this.link, leaseMs: LEASE_MS, onWarning }
    const workflow = new Workflow<Input, Result>('flow', { ...shared, ...scenario.turns, checkMs: 2_000 })
    const task = new Task<Job, Result>('task', { ...shared, maxDeliveries: 100 })

    async function play(run: Run, input: Input): Promise<Result> {
      journal.note({ type: 'called', run: run.id, place: input.place, version })
      const app = new App({ workflow, task, service, discards }, run, input)
      await functions[input.function]?.(run, app).finally(() => {
        if (app.mixUp) throw new Error(app.mixUp)
      })
      return app.resultOfRun()
    }

    function handle(delivery: Delivery<Job>): Promise<Result> {
      return service.perform(delivery.payload, delivery, { discards, giveUp: (reason) => delivery.deadLetter(reason) })
    }

    function onFailure({ id, step, next, error }: Failure): void {
      if (step === undefined && next === 'retry') journal.note({ type: 'blocked', run: id, version, error: `${error}` })
    }

    const stopping = { signal: this.#shutdown.signal, graceMs, ...(afterAbort && { afterAbort }) }
    await Promise.all([
      workflow.work(play, { ...stopping, concurrency, onFailure }),
      task.work(handle, { ...stopping, concurrency: 8, retry: { baseMs: 20, maxMs: 500 }, onFailure: () => {} }),
    ])
  }
}
