import {
  type Backend,
  type Delivery,
  Queue,
  type QueueOptions,
  type Settlement,
  SettlementUnknownError,
} from 'millrace'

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

/**
 * Counts how often each message was handled.
 *
 * An ack that outlasts its bound is reported as unknown, and its message may rightly come again. A stall of the machine is enough
 * for that. So a handler calls `handle`, which allows one repeat for each such ack, and no other.
 */
export class Effects {
  readonly #times = new Map<string, number>()
  readonly #unknown: string[] = []

  /** Counts an effect that may never repeat. */
  note(id: string): void {
    this.#times.set(id, (this.#times.get(id) ?? 0) + 1)
  }

  /** Counts the delivery and acks it. Fulfils with the answer to the ack, or with `'unknown'`. */
  async handle(delivery: Delivery<unknown>): Promise<Settlement | 'unknown'> {
    this.note(delivery.id)
    try {
      return await delivery.ack()
    } catch (error) {
      if (!(error instanceof SettlementUnknownError)) throw error
      this.#unknown.push(delivery.id)
      return 'unknown'
    }
  }

  get size(): number {
    return this.#times.size
  }

  /** The message of each ack that was reported as unknown. */
  get unknown(): readonly string[] {
    return this.#unknown
  }

  /** The deliveries whose ack was not reported as unknown. The summaries of the consumers must count as many acks. */
  get confirmed(): number {
    return [...this.#times.values()].reduce((sum, times) => sum + times, 0) - this.#unknown.length
  }

  /** The messages that were handled more often than their unknown acks explain. */
  get doubled(): string[] {
    const unknownAcksOf = (id: string) => this.#unknown.filter((other) => other === id).length
    return [...this.#times].filter(([id, times]) => times > 1 + unknownAcksOf(id)).map(([id]) => id)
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
