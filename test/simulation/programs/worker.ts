/** One process that works on the workflow and on its task, with one version of the program. */
import type { Failure, MillraceWarning } from 'millrace'
import { type Run, Task, Workflow } from 'millrace/workflow'
import type { Link } from '../network.js'
import { App, type Input } from './app.js'
import type { Job } from './journal.js'
import type { ProgramScenario } from './scenario.js'
import type { Result, Service } from './service.js'
import { compile } from './source.js'

const LEASE_MS = 1_000

export class Worker {
  readonly #shutdown = new AbortController()

  constructor(
    readonly link: Link,
    readonly version: number,
  ) {}

  stop(): void {
    this.#shutdown.abort()
  }

  async work({ program, graceMs, concurrency }: ProgramScenario, service: Service): Promise<void> {
    const { journal } = service
    const { version } = this
    const onWarning = ({ code, message }: MillraceWarning): void => journal.note({ type: 'warned', code, message })
    const shared = { backend: this.link, leaseMs: LEASE_MS, onWarning }
    const workflow = new Workflow<Input, Result>('flow', { ...shared, checkMs: 2_000 })
    const task = new Task<Job, Result>('task', { ...shared, maxDeliveries: 100 })
    const functions = compile(program, version)

    async function play(run: Run, input: Input): Promise<Result> {
      journal.note({ type: 'called', run: run.id, version })
      const app = new App(workflow, task, service, run, input)
      await functions[input.function]?.(run, app)
      return { place: input.place, isOdd: app.isLastResultOdd }
    }

    function onFailure({ id, step, error }: Failure): void {
      if (step === undefined) journal.note({ type: 'reported', run: id, error: `${error}` })
    }

    const stopping = { signal: this.#shutdown.signal, graceMs }
    await Promise.all([
      workflow.work(play, { ...stopping, concurrency, onFailure }),
      task.work((delivery) => service.perform(delivery.payload, delivery, (reason) => delivery.deadLetter(reason)), {
        ...stopping,
        concurrency: 8,
        retry: { baseMs: 20, maxMs: 500 },
        onFailure: () => {},
      }),
    ])
  }
}
