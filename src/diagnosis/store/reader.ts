/**
 * Reads all queues of a store, again and again, for the command, the dashboard and OpenTelemetry. It follows the queues that
 * come and go, and limits the reads that run at once.
 *
 * Listing the names is costly: Redis walks all its keys, and etcd takes a request for each queue. So a list serves several polls.
 */

import type { Backend, QueueStats } from '../../contract/driver/driver.ts'
import { openDriver, type WholeDriver } from '../../contract/driver/whole-driver.ts'
import { holdsRecords } from '../../contract/reserved/names.ts'
import { type Clock, clockOf, waitAtMost } from '../../contract/runtime/clock.ts'
import { semaphore, type WithPermit } from './semaphore.ts'

/** A list that has taken longer serves for `AGE_FACTOR` times as long, up to `MAX_AGE_MS`. */
const SLOW_LIST_MS = 250
const AGE_FACTOR = 5
const MAX_AGE_MS = 60_000
/** After this time a poll goes on with the last names, and a later poll gets the new ones. */
const MAX_WAIT_MS = 1_000
const CATCH_UP_MS = 1_000
/** Each store moves more due messages than this in one request, if it has them. */
const MANY_MOVED = 100

/** `State` is what the caller remembers of one queue from poll to poll. */
interface ReaderOptions<State> {
  /** The requests of workers wait behind these reads. */
  readonly readsAtOnce: number
  /** A quick list serves so long. Default 0. */
  readonly listAgeMs?: number
  follow(name: string): State
  forget?(state: State): void
}

export class StoreReader<State> {
  readonly backend: Backend
  readonly options: ReaderOptions<State>
  /** Sorted, with those of workflows and schedules. */
  names: readonly string[] = []
  queues: ReadonlyMap<string, State> = new Map()
  readonly withPermit: WithPermit
  readonly clock: Clock
  #listed: readonly string[] = []
  #listing: Promise<void> | undefined
  #listedAt = -Infinity
  #maxAgeMs = 0
  #catchesUpUntil = 0

  constructor(backend: Backend, options: ReaderOptions<State>) {
    this.backend = backend
    this.options = options
    this.clock = clockOf(backend.scheduler)
    this.withPermit = semaphore(options.readsAtOnce)
  }

  /** Makes the next poll list the names anew. */
  expire(): void {
    this.#listedAt = -Infinity
  }

  /** Updates `names` and `queues`. Rejects if the store refuses the names. */
  async beginPoll(): Promise<void> {
    // Without a queue, only the list shows whether the store is up.
    if (this.queues.size === 0 || this.clock.now() - this.#listedAt >= this.#maxAgeMs) {
      this.#listing ??= this.#list().finally(() => {
        this.#listing = undefined
      })
      const listing = this.#listing
      if (this.#listed.length > 0) await waitAtMost(this.clock, MAX_WAIT_MS, listing)
      if (this.#listed.length === 0) await listing
    }
    const { queues, options } = this
    this.names = this.#listed
    const names = this.names.filter((name) => !holdsRecords(name))
    this.queues = new Map(names.map((name) => [name, queues.get(name) ?? options.follow(name)]))
    for (const [name, state] of queues) if (!this.queues.has(name)) options.forget?.(state)
    this.#catchesUpUntil = this.clock.now() + CATCH_UP_MS
  }

  /**
   * Each read first ends the delays, leases and times to live that are over, but only of some hundred messages. Without a
   * worker, the others would count in their old state. A `sweep` would keep an ephemeral queue alive, so this reads again.
   */
  async readStats(driver: Pick<WholeDriver, 'stats'>, before?: QueueStats): Promise<QueueStats> {
    const stats = await driver.stats()
    return mayHaveMoreDue(before, stats) && this.clock.now() < this.#catchesUpUntil
      ? this.readStats(driver, stats)
      : stats
  }

  async #list(): Promise<void> {
    const beganAt = this.clock.now()
    this.#listedAt = beganAt
    try {
      this.#listed = await this.backend.queues()
      const tookMs = this.clock.now() - beganAt
      const ageMs = tookMs > SLOW_LIST_MS ? Math.min(MAX_AGE_MS, AGE_FACTOR * tookMs) : 0
      this.#maxAgeMs = Math.max(this.options.listAgeMs ?? 0, ageMs)
    } catch (error) {
      this.#listed = []
      this.expire()
      throw error
    }
  }
}

/** Reads a queue without its codec, and without creating it. */
export async function onDriver<T>(
  backend: Backend,
  name: string,
  read: (driver: WholeDriver) => Promise<T>,
): Promise<T> {
  const driver = openDriver(backend, name)
  try {
    return await read(driver)
  } finally {
    await driver.close()
  }
}

function mayHaveMoreDue(before: QueueStats | undefined, stats: QueueStats): boolean {
  const rise = (name: 'ready' | 'dead' | 'expiredTotal' | 'droppedTotal') => stats[name] - (before?.[name] ?? 0)
  const returned = stats.delayed + stats.claimed > 0 ? Math.max(0, rise('ready')) : 0
  const ended = rise('dead') + rise('expiredTotal') + rise('droppedTotal')
  return stats.ready + stats.delayed + stats.claimed > 0 && returned + ended >= MANY_MOVED
}
