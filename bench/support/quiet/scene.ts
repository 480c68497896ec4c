/** One case of the bench: a producer and two workers, which have a reason to wait. */
import { type Backend, BackendUnavailableError, Queue, type QueueOptions, RetryAfter } from 'millrace'
import { gate, until } from '../../../test/support/wait.ts'

export const HOUR_MS = 3_600_000

/** Starts the workers, and fulfils when they wait. Sets `scene.end` if the wait can be ended. */
export type Case = (scene: Scene) => Promise<void>

/** The cases of a group share the backends of two workers. */
export interface Group {
  readonly title: string
  readonly cases: Readonly<Record<string, Case>>
  /** The requests in a second that one worker of a case sends on purpose, such as those of a loop with a timeout. */
  readonly pollsPerSecond?: number | undefined
  /** etcd has no topics and no workflows. */
  readonly lacksEtcd?: boolean | undefined
}

/** On a slow host, a call with a short time limit may end before the store has answered. */
export function unlessLate(error: unknown): undefined {
  if (!(error instanceof BackendUnavailableError)) throw error
}

export class Scene {
  /** The name of each queue of the scene contains this name. */
  readonly name: string
  /** The requests of this backend do not count. */
  readonly producer: Backend
  readonly workers: readonly Backend[]
  /** The payloads with which the workers have called `work`. */
  readonly seen: string[] = []
  /** The errors that have ended a worker. */
  readonly errors: unknown[] = []
  readonly hanging = gate()
  /** Lets the workers handle the payload "last". */
  end: (() => Promise<unknown>) | undefined
  readonly #stop = new AbortController()
  readonly signal = this.#stop.signal

  constructor(name: string, producer: Backend, workers: readonly Backend[]) {
    this.name = name
    this.producer = producer
    this.workers = workers
  }

  /** The handler of all workers. A payload says what its handler does. */
  readonly work = async (payload: string): Promise<string> => {
    this.seen.push(payload)
    if (payload === 'cools down') throw new RetryAfter(HOUR_MS)
    if (payload === 'is refused') throw Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })
    if (payload === 'hangs') await this.hanging.promise
    return payload
  }

  /** The options of each queue, topic and workflow. Handlers that hang or fail rightly cause warnings. */
  on(backend: Backend) {
    return { backend, onWarning: () => {} }
  }

  queue(backend: Backend, options: Partial<QueueOptions<string>> = {}, suffix = ''): Queue<string> {
    return new Queue<string>(this.name + suffix, { ...this.on(backend), ...options })
  }

  /** Runs `worker` on the backend of each worker, until the scene stops. */
  start(worker: (backend: Backend) => PromiseLike<unknown>): void {
    for (const backend of this.workers)
      worker(backend).then(undefined, (error) => this.signal.aborted || this.errors.push(error))
  }

  async untilSeen(payload: string): Promise<void> {
    await until(`${this.name} has seen "${payload}"`, () => this.seen.includes(payload) || this.errors.length > 0)
    if (this.errors.length > 0) throw this.errors[0]
  }

  /** Shows that the workers were only waiting, and still wake up. */
  async endWait(): Promise<void> {
    if (!this.end) return
    await this.end()
    await this.untilSeen('last')
  }

  stop(): void {
    this.hanging.open()
    this.#stop.abort()
  }
}
