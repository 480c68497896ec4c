/**
 * How the conformance suite registers its tests, and the bench that each test gets.
 */
import type { Backend, DriverFeatures } from '../../contract/driver.js'
import type { QueueOptions } from '../../contract/queue.js'
import { Queue } from '../../queue.js'
import { Topic } from '../../topic.js'
import { type FaultyBackend, faultyBackend, type InjectedFault } from '../faulty-backend.js'

/** The two functions of a test runner that the suite needs. Those of vitest, jest, mocha and node:test all fit. */
export interface TestRunner {
  describe(name: string, body: () => void): void
  it(name: string, body: () => Promise<void>): void
}

export interface ConformanceOptions extends TestRunner {
  /** The backend's name in the test titles. */
  readonly name: string
  /** Makes a new backend on a store of its own. The suite closes it after the test. */
  readonly backend: () => Backend | Promise<Backend>
  /** Makes another client of the same store, as another process would. Absent if a store can have only one. */
  readonly another?: (backend: Backend) => Backend | Promise<Backend>
  /**
   * The names of all keys or rows that the store keeps for messages of a queue, in whatever state they are; those of
   * the queue itself (settings, totals) left out. Absent where nobody can look into the store.
   */
  readonly leftovers?: (backend: Backend, queue: string) => Promise<readonly string[]>
}

/** What each test gets. The suite closes the queues and backends of a test when it ends, also after a failure. */
export interface Bench {
  readonly features: DriverFeatures
  /** The backend under test. The test can inject faults into each call. */
  readonly backend: FaultyBackend
  /** Makes a queue with a new name on the backend under test. */
  queue<T = string>(options?: Partial<QueueOptions<T>>): Queue<T>
  /**
   * Another `Queue` object of the same queue, through a client of its own where the backend can have one, or through
   * `options.backend`.
   */
  peer<T>(queue: Queue<T>, options?: Partial<QueueOptions<T>>): Promise<Queue<T>>
  /** Makes an object of this test's topic. Default: on the backend under test. */
  topic<T = string>(options?: Partial<QueueOptions<T>>): Topic<T>
  /** Makes another client of the same store, as another process would. It has its own faults. */
  client(): Promise<FaultyBackend>
  /** Lists what the store still keeps of the messages of a queue. `undefined` if the options have no `leftovers`. */
  leftovers<T>(queue: Queue<T>): Promise<readonly string[] | undefined>
}

/** A test of the suite. */
export interface Scenario {
  readonly title: string
  /** The test runs only if the features of the backend fulfil this condition. Default: always. */
  readonly when?: (features: DriverFeatures) => boolean
  readonly body: (bench: Bench) => Promise<void>
}

/** The scenarios of one concern. */
export interface Concern {
  readonly name: string
  /** As `Scenario.when`, for all scenarios. */
  readonly when?: Scenario['when']
  readonly scenarios: readonly Scenario[]
}

export function scenario(title: string, body: Scenario['body'], when?: Scenario['when']): Scenario {
  return { title, body, ...(when && { when }) }
}

/** Registers every scenario of a concern with the test runner. */
export function registerConcern(options: ConformanceOptions, concern: Concern): void {
  options.describe(concern.name, () => {
    for (const entry of concern.scenarios) {
      options.it(entry.title, () => runScenario(options, concern, entry))
    }
  })
}

async function runScenario(options: ConformanceOptions, concern: Concern, entry: Scenario): Promise<void> {
  const bench = new OpenBench(await options.backend(), options)
  try {
    if ([concern, entry].some(({ when }) => when && !when(bench.features))) return
    await entry.body(bench)
  } finally {
    await bench.close()
  }
}

let names = 0

class OpenBench implements Bench {
  readonly backend: FaultyBackend
  private readonly queues: Pick<Queue, 'close'>[] = []
  private readonly others: Backend[] = []
  private readonly faults: InjectedFault[] = []

  constructor(
    private readonly inner: Backend,
    private readonly options: ConformanceOptions,
  ) {
    this.backend = this.faulty(inner)
  }

  get features(): DriverFeatures {
    return this.inner.features
  }

  queue<T = string>(options: Partial<QueueOptions<T>> = {}): Queue<T> {
    names += 1
    return this.keep(new Queue<T>(`conformance-${names}`, { backend: this.backend, ...options }))
  }

  async peer<T>(queue: Queue<T>, options: Partial<QueueOptions<T>> = {}): Promise<Queue<T>> {
    const backend = options.backend ?? (await this.another())
    return this.keep(new Queue<T>(queue.name, { ...options, backend }))
  }

  topic<T = string>(options: Partial<QueueOptions<T>> = {}): Topic<T> {
    return this.keep(new Topic<T>('conformance', { backend: this.backend, ...options }))
  }

  async client(): Promise<FaultyBackend> {
    return this.faulty(await this.another())
  }

  async leftovers<T>(queue: Queue<T>): Promise<readonly string[] | undefined> {
    return this.options.leftovers?.(this.inner, queue.name)
  }

  async close(): Promise<void> {
    for (const fault of this.faults) {
      fault.remove()
      fault.release()
    }
    await Promise.all(this.queues.map((queue) => queue.close({ graceMs: 0 })))
    for (const backend of [...this.others, this.inner]) await backend.close()
  }

  private async another(): Promise<Backend> {
    if (!this.options.another) return this.inner
    const backend = await this.options.another(this.inner)
    if (backend !== this.inner) this.others.push(backend)
    return backend
  }

  /** Remembers the faults of a test, because one that still holds a call would keep its queue from closing. */
  private faulty(backend: Backend): FaultyBackend {
    const faulty = faultyBackend(backend)
    const inject: FaultyBackend['inject'] = (fault) => {
      const injected = faulty.inject(fault)
      this.faults.push(injected)
      return injected
    }
    return { ...faulty, inject }
  }

  private keep<Q extends Pick<Queue, 'close'>>(queue: Q): Q {
    this.queues.push(queue)
    return queue
  }
}
