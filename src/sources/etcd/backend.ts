import type { DriverFeatures, QueueDriver } from '../../contract/driver.js'
import { BaseBackend } from '../backend/base-backend.js'
import { type Step, type StepRunner, StoreDriver } from '../backend/store-driver.js'
import type { EtcdClient } from './client.js'
import { Hints } from './hints.js'
import { endOf, ROOT } from './records.js'
import { Store } from './store.js'

const FEATURES: DriverFeatures = {
  durable: true,
  multiProcess: true,
  // A watch may lose events.
  exactHints: false,
  // etcd has no clock that a client could read.
  serverTime: false,
  ordered: true,
  pipelined: false,
  ownTransactions: false,
  claimLimits: false,
  // A publish would race with the consumers of all groups at once, and win ever less often with more of them.
  topics: false,
  ephemeral: false,
  // The smallest lease is two seconds.
  leaseStepMs: 1_000,
  maxBatch: 500,
  maxBatchBytes: 1_400_000,
}

/** How long a closing queue waits for its running steps. */
const CLOSE_MS = 800

interface OpenQueue {
  readonly store: Store
  readonly hints: Hints
}

/** The queues on one etcd cluster. Connects at first use, and disconnects when the last queue closes. */
export class EtcdBackend extends BaseBackend implements StepRunner {
  readonly name = 'etcd'
  readonly features = FEATURES
  readonly hasSmallSteps = true
  #queues = new Map<string, OpenQueue>()
  #client: EtcdClient | undefined

  constructor(readonly connect: () => EtcdClient) {
    super()
  }

  run<T>(queue: string, step: Step<T>, signal?: AbortSignal): Promise<T> {
    return this.#queueOf(queue).store.run(step, signal)
  }

  hintsOf(queue: string) {
    return this.#queueOf(queue).hints.stream
  }

  watchedIn(queue: string): Set<string> {
    return this.#queueOf(queue).hints.board.watched
  }

  protected createDriver(queue: string): QueueDriver {
    return new StoreDriver(queue, this)
  }

  protected async disconnect(): Promise<void> {
    const queues = this.#queues
    this.#queues = new Map()
    await Promise.all([...queues.values()].map(({ store }) => store.close(CLOSE_MS)))
    for (const { hints } of queues.values()) hints.stop()
    if (this.#queues.size > 0) return
    this.#client?.close()
    this.#client = undefined
  }

  /** Reads the first key of each queue, and then continues after all keys of that queue. */
  protected async queueNames(): Promise<readonly string[]> {
    const names: string[] = []
    for (let get = ROOT; ; ) {
      const { found } = await this.#openClient().txn([], [{ get, end: endOf(ROOT), limit: 1 }], [])
      const [first] = found[0] ?? []
      if (!first) return names
      const [, name = ''] = first.key.split('/')
      names.push(decodeURIComponent(name))
      get = endOf(`${ROOT}${name}/`)
    }
  }

  #openClient(): EtcdClient {
    if (!this.isOpen) throw this.closedError()
    this.#client ??= this.connect()
    return this.#client
  }

  #queueOf(name: string): OpenQueue {
    const known = this.#queues.get(name)
    if (known) return known
    const client = () => this.#openClient()
    const store = new Store(
      name,
      client,
      (state) => hints.onLeaseState(state),
      () => hints.watchBriefly(),
    )
    const hints = new Hints(client, store)
    const queue = { store, hints }
    this.#queues.set(name, queue)
    return queue
  }
}
