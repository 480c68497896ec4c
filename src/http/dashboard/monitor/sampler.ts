/**
 * Reads a whole store: which queues and workflows it has, and how each of them does.
 */
import type { Backend, QueueDriver } from '../../../contract/driver.js'
import { BackendUnavailableError } from '../../../contract/errors.js'
import { holdsRecords, WORKFLOW } from '../../../contract/names.js'
import type { Clock } from '../../../engine/async/clock.js'
import { QueueList } from './queue-list.js'
import { addGrowth, hasRestarted, NO_TOTALS, type Totals } from './totals.js'
import { Watchdog } from './watchdog.js'
import { type Round, WatchedQueue } from './watched-queue.js'
import { WatchedWorkflow } from './watched-workflow.js'

/** The requests of workers wait behind those of the monitor. */
const READS_AT_ONCE = 50
const CATCH_UP_MS = 1_000

export class Sampler {
  /** Sorted by name. */
  queues: ReadonlyMap<string, WatchedQueue> = new Map()
  workflows: ReadonlyMap<string, WatchedWorkflow> = new Map()
  /** The sum of all ephemeral queues since the first round, also of those that are gone. */
  ephemeralTotals: Totals = NO_TOTALS
  readonly #backend: Backend
  readonly #clock: Clock
  readonly #list: QueueList
  /** Without an open driver, the backend would disconnect after each list of an empty store. */
  #connection: QueueDriver | undefined
  #hasSampled = false

  constructor(backend: Backend, clock: Clock) {
    this.#backend = backend
    this.#clock = clock
    this.#list = new QueueList(backend, clock)
  }

  /** Epoch milliseconds. The monotonic clock would lag behind the store's instants after a sleep of the host. */
  readonly now = (): number => Math.round(this.#backend.scheduler?.now() ?? Date.now())

  /** Reads the `changed` and the new names with their details, and with `isWhole` all others. Rejects if the store is down. */
  async update(changed: ReadonlySet<string>, isWhole: boolean): Promise<void> {
    this.#connection ??= this.#backend.open('', { close: () => this.close() })
    const watchdog = new Watchdog(this.#clock)
    try {
      const hasUnknown = [...changed].some((name) => !this.queues.has(name) && !this.workflows.has(name))
      // Without a queue, only the list shows whether the store is up.
      if (hasUnknown || this.queues.size === 0) this.#list.expire()
      this.#follow(await this.#list.read(watchdog))
      await this.#read({ watchdog, now: this.now, catchUpUntil: this.now() + CATCH_UP_MS }, changed, isWhole)
      this.#hasSampled = true
    } catch (error) {
      this.#list.expire()
      for (const { history } of this.queues.values()) history.addGap()
      throw error
    } finally {
      watchdog.stop()
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.queues.values(), this.#connection].map(async (each) => each?.close()))
  }

  async #read(round: Round, changed: ReadonlySet<string>, isWhole: boolean): Promise<void> {
    const queues = [...this.queues.values()].filter(({ name, reading }) => isWhole || changed.has(name) || !reading)
    let hasLostQueue = false
    await forEach(queues, async (queue) => {
      if (await this.#sample(queue, round, changed.has(queue.name))) hasLostQueue = true
    })
    const errors = [...this.queues.values()].map(({ error }) => error)
    const isAllFailed = errors.length > 0 && errors.every((error) => error !== undefined)
    const outage = errors.find((error) => error instanceof BackendUnavailableError)
    if (isAllFailed && outage) throw outage
    await forEach([...this.workflows.values()], (workflow) => workflow.update(round, changed.has(workflow.name)))
    if (!hasLostQueue && !isAllFailed) return
    // A deleted queue answers with zeros. And if the list fails too, the fault is in the store and not in each queue.
    this.#list.expire()
    this.#follow(await this.#list.read(round.watchdog))
  }

  /** Fulfils with true if the totals of the queue have begun again. */
  async #sample(queue: WatchedQueue, round: Round, isChanged: boolean): Promise<boolean> {
    const before = queue.reading?.stats ?? NO_TOTALS
    await queue.update(round, isChanged)
    if (!queue.reading) return false
    const { stats, isEphemeral } = queue.reading
    // The totals of the first round do not count. Otherwise they would look like a burst after each start of the server.
    if (isEphemeral && this.#hasSampled) this.ephemeralTotals = addGrowth(this.ephemeralTotals, before, stats)
    return hasRestarted(before, stats)
  }

  /** Begins to watch the new names, and forgets those that are gone. */
  #follow(names: readonly string[]): void {
    const { queues, workflows } = this
    const queueOf = (name: string) => queues.get(name) ?? new WatchedQueue(name, this.#backend)
    const workflowOf = (name: string) => workflows.get(name) ?? new WatchedWorkflow(name, this.#backend)
    this.queues = new Map(names.filter((name) => !holdsRecords(name)).map((name) => [name, queueOf(name)]))
    this.workflows = new Map(names.filter((name) => name.startsWith(WORKFLOW)).map((name) => [name, workflowOf(name)]))
    for (const [name, queue] of queues) if (!this.queues.has(name)) queue.close().catch(() => {})
  }
}

async function forEach<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const rest = items.values()
  const runLane = async () => {
    for (const item of rest) await work(item)
  }
  await Promise.all(Array.from({ length: Math.min(READS_AT_ONCE, items.length) }, runLane))
}
