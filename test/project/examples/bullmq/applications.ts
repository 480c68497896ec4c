/**
 * One application on BullMQ and on Millrace, with the same methods. The queue and the worker of Millrace are the code of the manual.
 * Each `{ bullmq, millrace }` is one translation from that page.
 */
import { randomUUID } from 'node:crypto'
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { onTestFinished } from 'vitest'
import { BullQueue, BullWorker } from '../../../support/clients/bullmq.js'
import { programOf } from '../../../support/examples/recipes/excerpt.ts'
import { quoted } from './comparing.ts'

export const PAGE = 'manual/from-bullmq'
const excerpt = (from: string, until: string, result: string) =>
  programOf({ page: PAGE, from, until, within: `$; return ${result}` })
const makeQueue = excerpt('const WEEK_MS', 'await jobs.enqueue', '{ jobs, WEEK_MS }')
const makeAttempts = excerpt('const attempts', 'await jobs.runWorker', 'attempts')
const startWorker = programOf({ page: PAGE, from: 'await jobs.runWorker' })
const withoutStalls = new Function(`${quoted('const attempts = ({ payload }) => payload.attempts')}; return attempts`)()
const performAndAck = programOf({ page: PAGE, from: 'const result = await perform' })

const STATES = { waiting: 'ready', prioritized: 'ready', active: 'claimed', completed: 'done', failed: 'dead' }
const BACKOFF = { type: 'exponential', delay: 60_000 }

export interface Translation {
  readonly bullmq?: object
  readonly millrace?: object
}

export interface Settings {
  readonly attempts?: Record<string, number>
  /** The `defaultJobOptions` of BullMQ, and the options of Millrace's queue. */
  readonly queue?: Translation
  readonly worker?: Translation
  /** Takes the `attempts` that the page prints for `maxStalledCount: 0`. */
  readonly countsCrashes?: boolean
}

/** `perform` gets `{ id, attempt, data }`, and the library's own `job` or `delivery`. */
export abstract class Application {
  readonly url: string
  readonly settings: Settings
  readonly name = randomUUID()
  /** The ids of the jobs that have begun. */
  readonly calls: string[] = []
  /** The rows that the hook has marked as failed. Each job has its id as its row. */
  readonly marked: string[] = []
  /** The delay of each retry. */
  readonly delays: number[] = []
  readonly attempts: Record<string, number>

  constructor(url: string, settings: Settings) {
    this.url = url
    this.settings = settings
    this.attempts = settings.attempts ?? { mail: 3, pdf: 1 }
  }
}

export class OnBullMq extends Application {
  readonly library = 'BullMQ'
  readonly connection = { url: this.url }
  jobs
  #worker

  async open(): Promise<void> {
    const defaultJobOptions = { backoff: BACKOFF, ...this.settings.queue?.bullmq }
    this.jobs = new BullQueue(this.name, { connection: this.connection, defaultJobOptions })
    // BullMQ would print each failed attempt to reconnect.
    this.jobs.on('error', () => {})
    onTestFinished(() => this.jobs.close())
  }

  async add(kind: string, id: string, options: Translation = {}, data = {}): Promise<void> {
    await this.jobs.add(kind, { row: id, ...data }, { jobId: id, attempts: this.attempts[kind], ...options.bullmq })
  }

  async start(perform, onCompleted?): Promise<void> {
    const process = async (job) => {
      this.calls.push(job.data.row)
      return perform({ id: job.data.row, attempt: job.attemptsMade + 1, data: job.data, job })
    }
    const options = { connection: this.connection, concurrency: 1, stalledInterval: 100 }
    const worker = new BullWorker(this.name, process, { ...options, ...this.settings.worker?.bullmq })
    worker.on('failed', (job) => (job.finishedOn ? this.marked.push(job.data.row) : this.delays.push(job.delay)))
    worker.on('error', () => {})
    worker.on('completed', (job) => onCompleted?.(job.data))
    onTestFinished(() => worker.close(true))
    this.#worker = worker
  }

  stop(): Promise<unknown> {
    return this.#worker.close()
  }

  async get(id: string) {
    const state = await this.jobs.getJobState(id)
    const job = await this.jobs.getJob(id)
    if (!job) return undefined
    const { attemptsStarted: attempts, progress, returnvalue, failedReason } = job
    const values = { progress: progress || undefined, result: returnvalue ?? undefined }
    return { state: STATES[state] ?? state, attempts, ...values, reason: failedReason && `Error: ${failedReason}` }
  }

  async promote(id: string): Promise<void> {
    await (await this.jobs.getJob(id)).promote()
  }

  async remove(id: string): Promise<void> {
    await this.jobs.remove(id)
  }

  async cancel(id: string): Promise<void> {
    this.#worker.cancelJob(id)
  }

  async newest(state: 'dead' | 'finished', limit: number) {
    const type = state === 'dead' ? 'failed' : 'completed'
    const jobs = await this.jobs.getJobs([type], 0, limit - 1)
    return { ids: jobs.map(({ id }) => id), total: await this.jobs.getJobCountByTypes(type) }
  }

  async addBulk(list): Promise<void> {
    const jobOf = ({ id, delayMs, priority }) => ({
      name: 'pdf',
      data: { row: id },
      opts: { jobId: id, delay: delayMs, priority },
    })
    await this.jobs.addBulk(list.map(jobOf))
  }

  async drain(alsoDelayed: boolean): Promise<void> {
    await this.jobs.drain(alsoDelayed)
  }

  async stats() {
    const { waiting, prioritized, delayed, active, failed, completed } = await this.jobs.getJobCounts()
    const paused = await this.jobs.isPaused()
    return { ready: waiting + prioritized, delayed, claimed: active, dead: failed, ackedTotal: completed, paused }
  }

  countOpen(): Promise<number> {
    return this.jobs.getJobCountByTypes('waiting', 'prioritized', 'delayed', 'active')
  }
}

export class OnMillrace extends Application {
  readonly library = 'Millrace'
  readonly backend = this.url.startsWith('redis') ? redisBackend(this.url) : postgresBackend(this.url)
  readonly warnings: string[] = []
  jobs: Queue
  #names
  #running
  #stop: AbortController

  async open(): Promise<void> {
    const { name, backend } = this
    const changes = { onWarning: ({ kind }) => this.warnings.push(kind), ...this.settings.queue?.millrace }
    class ChangedQueue extends Queue {
      constructor(_: string, options) {
        super(name, { ...options, ...changes })
      }
    }
    this.#names = await makeQueue({ Queue: ChangedQueue, backend })
    this.jobs = this.#names.jobs
    onTestFinished(() => backend.close())
  }

  async add(kind: string, id: string, options: Translation = {}, data = {}): Promise<void> {
    await this.jobs.enqueue({ kind, row: id, attempts: this.attempts[kind], ...data }, { id, ...options.millrace })
  }

  async start(perform, onCompleted?): Promise<void> {
    const process = (delivery) => {
      this.calls.push(delivery.payload.row)
      const { payload, attempt, signal } = delivery
      return perform({ id: payload.row, attempt, data: payload, signal, delivery })
    }
    const worker = startWorker({
      ...this.#names,
      attempts: this.settings.countsCrashes ? withoutStalls : await makeAttempts({}),
      perform: onCompleted ? (delivery) => performAndAck({ delivery, perform: process, onCompleted }) : process,
      jobs: { runWorker: (handler, options) => this.#work(handler, options) },
      markFailed: (row) => this.marked.push(row),
    })
    this.#running = { worker }
  }

  #work(handler, printed): Promise<unknown> {
    const onFailure = (failure) => {
      if (failure.next === 'retry') this.delays.push(failure.delayMs)
      printed.onFailure(failure)
    }
    this.#stop = new AbortController()
    const own = { concurrency: 1, onFailure, signal: this.#stop.signal, handleSignals: false }
    const given = this.settings.worker?.millrace
    const retry = { ...printed.retry, ...given?.retry, attempts: printed.retry.attempts }
    return this.jobs.runWorker(handler, { ...printed, ...own, ...given, retry })
  }

  stop(): Promise<unknown> {
    this.#stop.abort()
    return this.#running.worker
  }

  async get(id: string) {
    const status = await this.jobs.get(id)
    if (!status) return undefined
    const { state, attempts, progress, result, reason } = status
    return { state, attempts, progress, result, reason }
  }

  async promote(id: string): Promise<void> {
    await this.jobs.retry(id)
  }

  async remove(id: string): Promise<void> {
    await this.jobs.cancel(id)
  }

  cancel(id: string): Promise<void> {
    return this.remove(id)
  }

  async newest(state: 'dead' | 'finished', limit: number) {
    const { items, total } = await this.jobs.peekPage({ state, limit })
    return { ids: items.map(({ id }) => id), total }
  }

  async addBulk(list): Promise<void> {
    await this.jobs.enqueueAll(list.map((entry) => ({ ...entry, payload: { kind: 'pdf', row: entry.id } })))
  }

  async drain(alsoDelayed: boolean): Promise<void> {
    await this.jobs.purge(alsoDelayed ? undefined : { state: 'ready' })
  }

  stats() {
    return this.jobs.stats()
  }

  async countOpen(): Promise<number> {
    const { ready, delayed, claimed } = await this.jobs.stats()
    return ready + delayed + claimed
  }
}
