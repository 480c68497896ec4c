/** One process that works on the workflow and on its task, with one version of the program. */
import type { Delivery, Failure, MillraceWarning } from 'millrace'
import { type Run, Task, Workflow } from 'millrace/workflow'
import { sleep } from '../../workload/actor.ts'
import type { Link } from '../network.ts'
import { world } from '../world.ts'
import { App, type Input } from './app.ts'
import type { Job } from './journal.ts'
import type { ProgramScenario } from './scenario.ts'
import { type Reminder, remind } from './second-starts.ts'
import type { Result, Service } from './service.ts'
import type { Functions } from './source.ts'

const LEASE_MS = 1_000

export class Worker {
  readonly link: Link
  readonly version: number
  readonly functions: Functions
  readonly #shutdown = new AbortController()

  constructor(link: Link, version: number, functions: Functions) {
    this.link = link
    this.version = version
    this.functions = functions
  }

  stop(): void {
    this.#shutdown.abort()
  }

  async work(scenario: ProgramScenario, service: Service): Promise<void> {
    const { graceMs, concurrency, afterAbort, childKeys, maxLength } = scenario
    const discards = afterAbort === 'discard'
    const { journal } = service
    const { version, functions } = this
    const onWarning = ({ code, message }: MillraceWarning): void => journal.note({ type: 'warned', code, message })
    const shared = { backend: this.link, leaseMs: LEASE_MS, onWarning }
    const workflow = new Workflow<Input, Result>('flow', { ...shared, ...scenario.turns, checkMs: 2_000 })
    const task = new Task<Job, Result>('task', {
      ...shared,
      maxDeliveries: 100,
      ...(maxLength && { perKey: { maxLength } }),
    })
    const ofMessages = maxLength ? { key: 'bounded' } : undefined

    async function play(run: Run, input: Input): Promise<Result> {
      journal.note({ type: 'called', run: run.id, place: input.place, version })
      const app = new App({ workflow, task, service, discards, childKeys, ofMessages }, run, input)
      await functions[input.function]?.(run, app).finally(() => {
        if (app.mixUp) throw new Error(app.mixUp)
      })
      return app.resultOfRun()
    }

    async function checkLength(max: number): Promise<void> {
      const { ready, delayed, claimed } = await task.stats()
      if (ready + delayed + claimed > max)
        journal.break('a key stays within its maxLength', `${[ready, delayed, claimed]}`)
    }

    async function workOnReminders(): Promise<void> {
      const reminders = new Workflow<Reminder>('reminders', { ...shared, ...scenario.turns })
      await sleep(Math.max(0, (scenario.remindersFromMs ?? 0) - world.elapsedMs))
      await reminders.work((run, input) => remind(journal, run, input), { ...stopping, onFailure: () => {} })
    }

    function handle(delivery: Delivery<Job>): Promise<Result> {
      if (maxLength) checkLength(maxLength).catch(() => {})
      return service.perform(delivery.payload, delivery, { discards, giveUp: (reason) => delivery.deadLetter(reason) })
    }

    function onFailure({ id, step, next, error }: Failure): void {
      if (step === undefined && next === 'retry') journal.note({ type: 'blocked', run: id, version, error: `${error}` })
    }

    const stopping = { signal: this.#shutdown.signal, graceMs, ...(afterAbort && { afterAbort }) }
    await Promise.all([
      scenario.calls && workOnReminders(),
      workflow.work(play, { ...stopping, concurrency, onFailure }),
      task.work(handle, { ...stopping, concurrency: 8, retry: { baseMs: 20, maxMs: 500 }, onFailure: () => {} }),
    ])
  }
}
