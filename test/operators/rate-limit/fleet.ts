/** Workers on one store, in virtual time. Each has its own clock and its own network, and can freeze. */
import { type Backend, BackendUnavailableError, pipe, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import type { Call } from '../../support/operators/rate-limit/windows.ts'
import { wait } from '../../support/pipelines.ts'
import { gate } from '../../support/wait.ts'

export function onFleet(play: (fleet: Fleet) => Promise<void>, seed = 1): Promise<void> {
  return marbles(
    async ({ scheduler }) => {
      const fleet = new Fleet(scheduler, seed)
      await play(fleet).finally(() => fleet.stop())
    },
    { maxFrames: 1e10, startAt: 1.8e12 },
  )
}

export class Fleet {
  readonly scheduler: typeof undefined
  public seed: number
  readonly store = memoryBackend()
  readonly calls: (Call & { readonly key?: unknown })[] = []
  readonly warnings: string[] = []
  readonly failures: unknown[] = []
  readonly workers: Worker[] = []
  /** The network between each worker and the limits. The queues are always near. */
  readonly network = { tripMs: 2, jitterMs: 0, serviceMs: 0, isDown: false, lostAnswers: 0, requests: 0 }
  #busyUntil = 0

  constructor(scheduler, seed: number) {
    this.scheduler = scheduler
    this.seed = seed
  }

  get now(): number {
    return this.scheduler.frame
  }

  random(): number {
    this.seed = (Math.imul(this.seed ^ (this.seed >>> 15), 2_246_822_519) + 374_761_393) >>> 0
    return this.seed / 2 ** 32
  }

  /** The store serves one request at a time, and needs `serviceMs` for each. */
  served(): Promise<unknown> {
    this.#busyUntil = Math.max(this.#busyUntil, this.now) + this.network.serviceMs
    return wait(this.#busyUntil - this.now)
  }

  call(cost = 1, key?: unknown): void {
    this.calls.push({ at: this.now, cost, key })
  }

  callsOf(key: unknown): Call[] {
    return this.calls.filter((call) => call.key === key)
  }

  async fill(payloads: readonly unknown[], settings = {}): Promise<Queue> {
    const queue = new Queue('jobs', { backend: this.store, ...settings })
    await queue.enqueueAll(payloads.map((payload) => ({ payload, key: String(payload) })))
    return queue
  }

  /** Starts workers whose pipelines read the queue. */
  start(count: number, operatorsOf: (backend: Backend, worker: Worker) => unknown[], options = {}): Worker[] {
    return Array.from({ length: count }, () => {
      const worker = new Worker(this)
      const onWarning = ({ code, message }) => this.warnings.push(`${code} ${message}`)
      const source = new Queue('jobs', { backend: worker.backend, onWarning }).source(options)
      return worker.run(pipe(source, ...operatorsOf(worker.backend, worker)))
    })
  }

  stop(): Promise<unknown> {
    return Promise.all(this.workers.map((worker) => worker.stop()))
  }
}

export class Worker {
  readonly fleet: Fleet
  readonly backend: Backend
  readonly #stopping = new AbortController()
  #running: Promise<unknown> | undefined
  #frozen: ReturnType<typeof gate<void>> | undefined

  constructor(fleet: Fleet) {
    this.fleet = fleet
    const { store, scheduler } = fleet
    const skewMs = Math.round((fleet.random() - 0.5) * 600_000)
    const schedule = (work: () => void, ms: number) => {
      let isWanted = true
      const action = scheduler.schedule(() => this.#frozen?.promise.then(() => isWanted && work()) ?? work(), ms)
      const unsubscribe = (): void => {
        isWanted = false
        action.unsubscribe()
      }
      return { unsubscribe }
    }
    const open: Backend['open'] = (name, owner) => {
      const driver = store.open(name, owner)
      const book = driver.book.bind(driver)
      return Object.assign(driver, { book: (key, request) => this.#overNetwork(() => book(key, request)) })
    }
    const now = () => scheduler.now() + skewMs
    this.backend = {
      name: 'remote',
      features: store.features,
      scheduler: { now, schedule },
      open,
      close: async () => {},
    }
    fleet.workers.push(this)
  }

  run(flow, options = {}): this {
    const onFailure = ({ error }) => this.fleet.failures.push(error)
    this.#running = run(flow, { signal: this.#stopping.signal, onFailure, ...options })
    return this
  }

  async stop(): Promise<void> {
    this.thaw()
    this.#stopping.abort()
    await this.#running
  }

  /** Without a thaw, the limit cannot tell this from a kill. */
  freeze(): void {
    this.#frozen ??= gate()
  }

  thaw(): void {
    this.#frozen?.open()
    this.#frozen = undefined
  }

  async #overNetwork<T>(send: () => Promise<T>): Promise<T> {
    const { fleet } = this
    const { network } = fleet
    const travel = () =>
      wait(Math.round((network.tripMs / 2) * (0.5 + fleet.random()))).then(() => this.#frozen?.promise)
    network.requests += 1
    await travel()
    if (network.isDown) throw new BackendUnavailableError('no route')
    if (network.jitterMs > 0) await wait(Math.round(network.jitterMs * fleet.random()))
    if (network.serviceMs > 0) await fleet.served()
    const answer = await send()
    await travel()
    if (fleet.random() < network.lostAnswers) throw new BackendUnavailableError('the answer is lost')
    return answer
  }
}
