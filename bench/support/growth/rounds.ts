/**
 * Plays a fleet on one queue in rounds, and counts what each round costs.
 *
 * Each worker has one lane and a backend of its own, and the bench ends each job. So a slow machine changes neither
 * which calls meet in the store, nor how many jobs share a call.
 */
import { type Backend, type Delivery, Queue } from 'millrace'
import { POLL_MS } from '../../../src/engine/store/hints.ts'
import { elapse, timed } from '../../../test/support/real-time.ts'
import type { Meter } from '../../../test/support/servers/meters.ts'
import { gate, until } from '../../../test/support/wait.ts'
import type { Feature, Load } from './features.ts'

/** The backends of a store, and the proxies in front of them. */
export interface Site {
  readonly producer: Backend
  readonly workers: readonly Backend[]
  readonly meters: { readonly producer: Meter; readonly workers: Meter }
}

/** What a job has cost in one round. A lock counts if a client holds it across the network. */
export interface Cost {
  /** Without the polls, which each worker sends by the clock, however many jobs there are. */
  readonly requests: number
  readonly locksOfWorkers: number
  readonly locksOfProducer: number
}

const PAYLOAD = 'x'.repeat(100)

/** In a busy round, the first delay ends after all workers have claimed. */
const FIRST_WAIT_MS = { busy: 250, calm: 40 }

/** Only PostgreSQL has locks that outlast a request. They need a transaction that may write. */
const countLocks = ({ requests }: Meter) => requests.filter((text) => /BEGIN(?! READ ONLY)/.test(text)).length

let queues = 0

export class Rounds implements AsyncDisposable {
  readonly site: Site
  readonly feature: Feature
  readonly load: Load
  readonly size: number
  readonly #producer: Queue<string>
  readonly #workers: Queue<string>[]
  /** Each function ends a running job, the oldest first. */
  readonly #running: ((waitMs: number) => void)[] = []
  readonly #stop = new AbortController()
  readonly #errors: unknown[] = []
  #enqueued = 0
  #started = 0

  constructor(site: Site, feature: Feature, load: Load, size: number) {
    this.site = site
    this.feature = feature
    this.load = load
    this.size = size
    const name = `fleet-${++queues}`
    const options = { leaseMs: 600_000, onWarning: () => {}, ...feature.queue }
    this.#producer = new Queue(name, { ...options, backend: site.producer })
    this.#workers = site.workers.slice(0, size).map((backend) => new Queue(name, { ...options, backend }))
  }

  /** Starts the workers, and plays a round in which they connect and fill their caches. */
  async start(): Promise<void> {
    const { load, size, feature } = this
    const running = feature.isSerial ? 1 : load === 'busy' ? size : size / 2
    const length = load === 'busy' ? 3 * size : running
    await this.#producer.enqueueAll(Array.from({ length }, () => ({ payload: PAYLOAD, ...this.#nextOptions(0) })))
    for (const queue of this.#workers) this.#work(queue).catch((error) => this.#errors.push(error))
    await this.#untilStarted(running)
    await this.play()
  }

  async play(): Promise<Cost> {
    const { producer, workers } = this.site.meters
    producer.requests.length = 0
    workers.requests.length = 0
    const jobs = this.load === 'busy' ? this.#running.length : 1
    const tookMs = await timed(() => this.#replace(jobs))
    const polls = (this.size * tookMs) / POLL_MS
    return {
      requests: (producer.requests.length + workers.requests.length - polls) / jobs,
      locksOfWorkers: countLocks(workers) / jobs,
      locksOfProducer: countLocks(producer) / jobs,
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort()
    for (const end of this.#running) end(0)
    await Promise.all([this.#producer, ...this.#workers].map((queue) => queue.close()))
  }

  /** Ends so many jobs at once while the producer adds as many, and waits until the next ones run. */
  async #replace(count: number): Promise<void> {
    const { retries, isSerial, roundMs } = this.feature
    const target = this.#started + count
    const ending = this.#running.splice(0, count)
    const waitMsAt = (place: number) => FIRST_WAIT_MS[this.load] + 10 * place
    const add = (place: number) => retries || this.#producer.enqueue(PAYLOAD, this.#nextOptions(waitMsAt(place)))
    // The first job comes before the claims, so that they learn of its delay.
    await add(0)
    // Otherwise the worker whose job ends would take the new one, and no waiting worker would wake.
    if (this.load === 'calm' && !retries && !isSerial) await this.#untilStarted(target)
    for (const [place, end] of ending.entries()) end(waitMsAt(place))
    for (let place = 1; place < count; place += 1) await add(place)
    await this.#untilStarted(target)
    // The requests that come to nothing belong to this round too.
    await elapse(roundMs?.(waitMsAt(count)) ?? 20)
  }

  async #untilStarted(count: number): Promise<void> {
    await until(`${count} jobs have started`, () => this.#started >= count || this.#errors.length > 0)
    if (this.#errors.length > 0) throw this.#errors[0]
  }

  #nextOptions(waitMs: number) {
    return this.feature.job?.(this.#enqueued++, waitMs) ?? {}
  }

  #work(queue: Queue<string>): Promise<unknown> {
    const { onStart, result, retries, dies } = this.feature
    const handle = async (job: Delivery<string>) => {
      const ended = gate<number>()
      this.#running.push(ended.open)
      this.#started += 1
      onStart?.(job)
      const waitMs = await ended.promise
      if (retries || dies) throw Object.assign(new Error('the job has failed'), { waitMs })
      return result
    }
    const retry = (_: number, error: unknown) => (error as { waitMs: number }).waitMs
    return queue.work(handle, { signal: this.#stop.signal, storeResult: result !== undefined, retry })
  }
}
