/** The person who starts the runs, sends them values, and retries those that have failed. An open run gets no help. */
import type { Backend } from 'millrace'
import { type RunStatus, Workflow } from 'millrace/workflow'
import { sleep } from '../../workload/actor.ts'
import type { Input } from './app.ts'
import type { Journal } from './journal.ts'
import type { ProgramScenario } from './scenario.ts'
import type { Service } from './service.ts'

export class Operator {
  readonly backend: Backend
  readonly service: Service
  readonly #workflow: Workflow<Input>
  readonly #journal: Journal
  #values = 0

  constructor(backend: Backend, service: Service) {
    this.backend = backend
    this.service = service
    this.#workflow = new Workflow('flow', { backend })
    this.#journal = service.journal
  }

  /** Fulfils at the last end of the run. */
  async follow(run: string, { retries, timeoutMs, start }: ProgramScenario['runs'][number]): Promise<void> {
    await this.#workflow.start(
      { function: 'main', place: run, lives: [] },
      { id: run, ...start, ...(timeoutMs && { timeoutMs }) },
    )
    this.#journal.note({ type: 'started', run, key: start?.key, delayMs: start?.delayMs ?? 0 })
    for (let left = retries; ; left--) {
      const { state } = await this.#noteEnd(run)
      await this.#noteEnds(this.#journal.all('called').filter(({ place }) => place.startsWith(`${run}/`)))
      if (state === 'done' || left === 0) return
      this.service.repair(run)
      const answer = await this.#workflow.retry(run)
      this.#journal.note({ type: 'retried', run, answer })
      if (answer !== 'retrying') return
    }
  }

  /** A late value may change the status of a run that has ended. */
  review(): Promise<void> {
    return this.#noteEnds(this.#journal.all('sent'))
  }

  /** Call it when all runs have ended. A lost worker may still have to be replaced. */
  async checkTickets(): Promise<void> {
    const tickets = this.backend.open('@turns/flow', { close: async () => {} })
    for (let ms = 100; ; ms *= 2) {
      const { ready, delayed, claimed, dead } = await tickets.stats()
      if (ready + delayed + claimed + dead === 0) return
      if (ms > 10_000) return this.#journal.break('no place stays taken', JSON.stringify({ ready, claimed }))
      await sleep(ms)
    }
  }

  async send(verb: 'send' | 'post', run: string, name: string): Promise<void> {
    const value = `${name} ${++this.#values}`
    const answer = await this.#workflow[verb](run, name, value)
    this.#journal.note({ type: 'sent', run, name, value, answer })
  }

  async cancel(run: string): Promise<void> {
    this.#journal.note({ type: 'fault', kind: 'cancel', target: run, ms: 0 })
    await this.#workflow.cancel(run)
  }

  async #noteEnds(notes: readonly { readonly run: string }[]): Promise<void> {
    await Promise.all([...new Set(notes.map(({ run }) => run))].map((run) => this.#noteEnd(run)))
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
