/**
 * How the conformance suite registers its tests, and the bench that each test gets.
 */
import type { Backend, DriverFeatures, QueueDriver } from '../../contract/driver.js'
import type { QueueOptions } from '../../contract/queue.js'
import { Queue } from '../../queue.js'
import { Topic } from '../../topic.js'
import { type FaultyBackend, faultyBackend, type InjectedFault, type Verb } from '../faulty-backend.js'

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
  /**
   * The `features` of the backend, for a runner that cannot skip a running test, such as jest. Scenarios that they rule out go
   * to `it.skip`, or are left out if there is none.
   */
  readonly features?: DriverFeatures
  /**
   * Registers the scenarios that spend their time waiting, such as for the end of a lease. They may run at the same time as
   * each other, but not beside the others. Default: `it`.
   */
  readonly itConcurrent?: TestRunner['it']
}

/** What each test gets. The suite closes the queues and backends of a test when it ends, also after a failure. */
export interface Bench {
  readonly features: DriverFeatures
  /** Other scenarios may run at the same time. */
  readonly isConcurrent: boolean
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

/** A condition on the features of a backend, or on the verbs of its driver. */
export interface Need {
  /** Goes on from "only for a backend", as the reason of a skip. */
  readonly text: string
  isMet(features: DriverFeatures): boolean
  /** An optional verb. Only a running test can see whether the driver has it. */
  readonly verb?: Verb
}

export function having(flag: keyof DriverFeatures): Need {
  return { text: `with ${flag}`, isMet: (features) => Boolean(features[flag]) }
}

export function lacking(flag: keyof DriverFeatures): Need {
  return { text: `without ${flag}`, isMet: (features) => !features[flag] }
}

export function havingVerb(verb: Verb): Need {
  return { text: `whose driver has ${verb}`, isMet: () => true, verb }
}

/** A test of the suite. */
export interface Scenario {
  readonly title: string
  /** The runner skips the scenario on a backend that does not meet this. */
  readonly needs?: Need
  readonly isConcurrent?: boolean
  readonly body: (bench: Bench) => Promise<void>
}

/** The scenarios of one concern. */
export interface Concern {
  readonly name: string
  /** As `Scenario.needs`, for all scenarios. */
  readonly needs?: Need
  readonly scenarios: readonly Scenario[]
}

export function scenario(title: string, body: Scenario['body'], needs?: Need): Scenario {
  return { title, body, ...(needs && { needs }) }
}

/**
 * A scenario that spends its time waiting, and may run beside others of its kind. It must not keep the store or the
 * event loop busy, nor change the clock, because the short leases of its neighbours would end.
 */
export function waitingScenario(title: string, body: Scenario['body'], needs?: Need): Scenario {
  return { ...scenario(title, body, needs), isConcurrent: true }
}

/** Registers every scenario of a concern with the test runner. */
export function registerConcern(options: ConformanceOptions, concern: Concern): void {
  options.describe(concern.name, () => {
    for (const entry of concern.scenarios) register(options, entry, [concern.needs, entry.needs])
  })
}

function register(options: ConformanceOptions, entry: Scenario, needs: readonly (Need | undefined)[]): void {
  const { title } = entry
  const isConcurrent = Boolean(entry.isConcurrent && options.itConcurrent)
  const unmetBy = (features: DriverFeatures) => needs.find((need) => need && !need.isMet(features))

  // The test declares no parameter. Otherwise jest and mocha would wait for it to call `done`.
  async function test(this: unknown): Promise<void> {
    const bench = new OpenBench(await options.backend(), options, isConcurrent)
    const unmet = unmetBy(bench.features) ?? needs.find((need) => need?.verb && !bench.hasVerb(need.verb))
    try {
      if (!unmet) return await entry.body(bench)
    } finally {
      await bench.close()
    }
    // biome-ignore lint/complexity/noArguments: vitest refuses a rest parameter in a test with fixtures
    skip([arguments[0], this], title, `only for a backend ${unmet.text}`)
  }

  if (options.features && unmetBy(options.features)) (options.it as { skip?: TestRunner['it'] }).skip?.(title, test)
  else if (isConcurrent) options.itConcurrent?.(title, test)
  else options.it(title, test)
}

/** Skips the running test. Vitest and node:test pass its context as an argument, and mocha as `this`. */
function skip(contexts: readonly unknown[], title: string, reason: string): void {
  for (const context of contexts as readonly ({ skip?(reason: string): void } | undefined)[]) {
    if (typeof context?.skip !== 'function') continue
    context.skip(reason)
    return
  }
  process.emitWarning(`Not run, ${reason}: ${title}. Pass \`features\` to conformance(), or it counts as passed.`)
}

let names = 0

class OpenBench implements Bench {
  readonly backend: FaultyBackend
  private readonly queues: Pick<Queue, 'close'>[] = []
  private readonly drivers: QueueDriver[] = []
  private readonly others: Backend[] = []
  private readonly faults: InjectedFault[] = []

  constructor(
    private readonly inner: Backend,
    private readonly options: ConformanceOptions,
    readonly isConcurrent: boolean,
  ) {
    this.backend = this.faulty(inner)
  }

  get features(): DriverFeatures {
    return this.inner.features
  }

  hasVerb(verb: Verb): boolean {
    const driver = this.inner.open('conformance', { close: () => driver.close() })
    this.drivers.push(driver)
    return driver[verb] !== undefined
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
    for (const driver of this.drivers) await driver.close()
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
