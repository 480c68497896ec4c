import { type Backend, Queue, type QueueOptions } from 'millrace'

/** `onTestFinished`, of the context where tests run side by side: calls back when a test has ended, last first. */
export type Finished = (work: () => Promise<void>) => void

/** Makes queues and stops helpers, which are closed when the test ends. */
export class QueueRig {
  readonly #finished: Finished
  #names = 0

  constructor(finished: Finished) {
    this.#finished = finished
  }

  /** Makes a queue. Default: with a new name. */
  queue<T = string>(backend: Backend, options: Partial<QueueOptions<T>> = {}, name?: string): Queue<T> {
    this.#names += 1
    const queue = new Queue<T>(name ?? `q${this.#names}-${Math.random()}`, { backend, ...options })
    this.defer(() => queue.close({ graceMs: 0 }))
    return queue
  }

  /** Stops `resource` when the test ends. */
  async use<S extends { stop(): Promise<unknown> }>(starting: Promise<S>): Promise<S> {
    const started = await starting
    this.defer(() => started.stop())
    return started
  }

  /** Runs `work` when the test ends. */
  protected defer(work: () => Promise<unknown>): void {
    this.#finished(async () => void (await work()))
  }
}

/** Switches off the poll that makes up for lost hints. A consumer that would need it then waits for ever. */
export function withoutPoll(backend: Backend): Backend {
  return Object.assign(backend, { features: { ...backend.features, exactHints: true } })
}

/** Counts how often each message was handled. */
export class Effects {
  readonly #times = new Map<string, number>()

  note(id: string): void {
    this.#times.set(id, (this.#times.get(id) ?? 0) + 1)
  }

  get size(): number {
    return this.#times.size
  }

  /** The messages that were handled more than once. */
  get doubled(): string[] {
    return [...this.#times].filter(([, times]) => times > 1).map(([id]) => id)
  }
}

/** Runs `work` for each item, `atOnce` at the same time. */
export async function inGroups<T>(
  items: readonly T[],
  atOnce: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const left = [...items]
  const lane = async () => {
    for (let item = left.shift(); item !== undefined; item = left.shift()) await work(item)
  }
  await Promise.all(Array.from({ length: atOnce }, lane))
}
