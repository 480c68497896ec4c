/** The person who starts the runs, sends them values, and retries those that have failed. An open run gets no help. */
import { type Backend, MillraceError } from 'millrace'
import { type RunStatus, Workflow } from 'millrace/workflow'
import { sleep } from '../../workload/actor.js'
import { world } from '../world.js'
import type { Input } from './app.js'
import type { Journal } from './journal.js'
import type { ProgramScenario } from './scenario.js'
import type { Service } from './service.js'

export class Operator {
  readonly #workflow: Workflow<Input>
  readonly #journal: Journal
  #values = 0

  constructor(
    backend: Backend,
    readonly service: Service,
  ) {
    this.#workflow = new Workflow('flow', { backend })
    this.#journal = service.journal
  }

  /** Fulfils at the last end of the run. */
  async follow(run: string, { retries, timeoutMs }: ProgramScenario['runs'][number]): Promise<void> {
    await this.#workflow.start(
      { function: 'main', place: run, lives: [] },
      { id: run, ...(timeoutMs && { timeoutMs }) },
    )
    for (let left = retries; ; left--) {
      const { state } = await this.#noteEnd(run)
      if (state === 'done' || left === 0) return
      this.service.repair(run)
      const answer = await this.#workflow.retry(run).catch(refusalOf)
      this.#journal.note({ type: 'retried', run, answer })
      if (answer !== 'retrying') return
    }
  }

  /** Notes the last status of each run, and of each child run. */
  async review(): Promise<void> {
    const runs = new Set(this.#journal.all('called').map(({ run }) => run))
    await Promise.all([...runs].map((run) => this.#noteEnd(run)))
  }

  async send(verb: 'send' | 'post', run: string, name: string): Promise<void> {
    const value = `${name} ${++this.#values}`
    const sentAt = world.now
    const answer = await this.#workflow[verb](run, name, value)
    this.#journal.note({ type: 'sent', run, verb, name, value, answer, sentAt })
  }

  async cancel(run: string): Promise<void> {
    this.#journal.note({ type: 'fault', kind: 'cancel', target: run, ms: 0 })
    await this.#workflow.cancel(run)
  }

  async #noteEnd(run: string): Promise<RunStatus> {
    // The polls of one long `outcome` would take much of the time of a search.
    for (let ms = 100; (await this.#workflow.outcome(run, { timeoutMs: 0 })).state === 'pending'; ms *= 2)
      await sleep(ms)
    const status = (await this.#workflow.status(run)) as RunStatus
    this.#journal.note({ type: 'ended', run, status })
    return status
  }
}

function refusalOf(error: unknown): string {
  if (error instanceof MillraceError) return error.message
  throw error
}
