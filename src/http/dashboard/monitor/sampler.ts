/**
 * Performs one poll for the `Monitor`: discovers the queues and workflows of a store, and reads the state of each.
 *
 * It reads the counters of all queues first. Then it reads details within a time budget, and leaves the rest to later
 * polls. So a thousand queues with problems do not delay the response.
 */

import type { Backend, QueueDriver } from '../../../contract/driver/driver.ts'
import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import type { Finding } from '../../../contract/monitoring/finding.ts'
import { SCHEDULES, WORKFLOW } from '../../../contract/reserved/names.ts'
import { type Clock, waitAtMost } from '../../../contract/runtime/clock.ts'
import { diagnoseSchedules } from '../../../diagnosis/schedule-findings.ts'
import { StoreReader } from '../../../diagnosis/store/reader.ts'
import { addGrowth, NO_TOTALS, type Totals } from './totals.ts'
import { type Watchdog, withWatchdog } from './watchdog.ts'
import { WatchedQueue } from './watched-queue.ts'
import { WatchedSpace } from './watched-space.ts'
import { WatchedWorkflow } from './watched-workflow.ts'

const LIST_AGE_MS = 5_000
const SCHEDULES_AGE_MS = 2_000
const READS_AT_ONCE = 50
/**
 * The time budget of a poll for reading the queues' details, such as their settings and samples of their messages. The
 * first `READS_AT_ONCE` queues are read regardless.
 */
const DETAILS_BUDGET_MS = 250

/** What one poll reads, in addition to the list of names. */
export interface Scope {
  /** The queues and workflows whose counters and details must be reread. */
  readonly changed: ReadonlySet<string>
  /** If `true`, the poll reads the counters of all queues, and outdated details within the time budget. */
  readonly isWhole: boolean
  /** If `true`, the poll reads all outdated details and the run counts, without a time budget. */
  readonly isThorough: boolean
}

export class Sampler {
  /** The workflows of the store, sorted by name. */
  workflows: ReadonlyMap<string, WatchedWorkflow> = new Map()
  /**
   * The findings of each `Schedules`. Only metrics scrapes read them, because the web UI has its own list of schedules.
   */
  schedules: readonly { readonly name: string; readonly findings: readonly Finding[] }[] = []
  /** The summed totals of all ephemeral queues since the first poll, including queues that have since been deleted. */
  ephemeralTotals: Totals = NO_TOTALS
  readonly #backend: Backend
  readonly #clock: Clock
  readonly store: StoreReader<WatchedQueue>
  readonly space: WatchedSpace
  /** A driver that is only kept open so that the backend stays connected while the store has no queues. */
  #connection: QueueDriver | undefined
  #hasSampled = false
  #schedulesAt = -Infinity

  constructor(backend: Backend, clock: Clock) {
    this.#backend = backend
    this.#clock = clock
    this.space = new WatchedSpace(backend, clock)
    this.store = new StoreReader(backend, {
      readsAtOnce: READS_AT_ONCE,
      listAgeMs: LIST_AGE_MS,
      follow: (name) => new WatchedQueue(name, backend, this.now),
      forget: (queue) => void queue.close().catch(() => {}),
    })
  }

  get queues(): ReadonlyMap<string, WatchedQueue> {
    return this.store.queues
  }

  get needsSchedules(): boolean {
    const hasAny = this.schedules.length > 0 || this.store.names.some((name) => name.startsWith(SCHEDULES))
    return hasAny && Math.abs(this.now() - this.#schedulesAt) >= SCHEDULES_AGE_MS
  }

  /**
   * Returns the wall-clock time. The monotonic clock would lag behind the store's timestamps after the host has been
   * suspended.
   */
  readonly now = (): number => Math.round(this.#backend.scheduler?.now() ?? Date.now())

  /** Performs one poll. Rejects if the store is down. */
  async update(scope: Scope): Promise<void> {
    this.#connection ??= this.#backend.open('', { close: () => this.close() })
    try {
      const hasUnknown = [...scope.changed].some((name) => !this.queues.has(name) && !this.workflows.has(name))
      if (hasUnknown) this.store.expire()
      await this.#follow()
      await this.#read(scope)
      if (scope.isWhole) await this.space.update()
      this.#hasSampled = true
    } catch (error) {
      this.store.expire()
      for (const { history } of this.queues.values()) history.addGap()
      throw error
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.queues.values(), this.#connection].map(async (each) => each?.close()))
  }

  async #read(scope: Scope): Promise<void> {
    const queues = [...this.queues.values()]
    const due = queues.filter(({ name, isNew }) => scope.isWhole || scope.changed.has(name) || isNew)
    let hasLostQueue = false
    await this.#forEach(due, async (queue, watchdog) => {
      if (await queue.sample(watchdog, this.store)) hasLostQueue = true
    })
    await this.#check(scope.isThorough ? queues : due, scope)
    const isAllFailed = queues.length > 0 && queues.every(({ error }) => error)
    const outage = queues.find(({ error }) => error instanceof BackendUnavailableError)?.error
    if (isAllFailed && outage) throw outage
    this.#countEphemeral()
    const counting = queues.flatMap((queue) => queue.countLetters() ?? [])
    if (counting.length > 0) await waitAtMost(this.#clock, DETAILS_BUDGET_MS, Promise.all(counting))
    await this.#forEach([...this.workflows.values()], async (workflow, watchdog) => {
      await workflow.update(watchdog, this.now(), scope.changed.has(workflow.name))
      if (scope.isThorough) await workflow.count(watchdog, this.now())
    })
    await this.#tally(scope)
    if (scope.isThorough && this.needsSchedules) await this.#readSchedules()
    if (!hasLostQueue && !isAllFailed) return
    // Reload the list of names. A deleted queue just returns zeros, and if listing fails too, the whole store is down
    // rather than each queue.
    this.store.expire()
    await this.#follow()
  }

  /**
   * Reads the details of the changed queues, and then of the queues whose details are oldest, while the time budget
   * lasts.
   */
  async #check(queues: readonly WatchedQueue[], { changed, isThorough }: Scope): Promise<void> {
    const urgent = queues.filter(({ name }) => changed.has(name))
    const others = queues.filter(({ name, needsDetails }) => needsDetails && !changed.has(name))
    others.sort((one, other) => (one.checked?.at ?? 0) - (other.checked?.at ?? 0))
    const endsAt = isThorough ? Infinity : this.#clock.now() + DETAILS_BUDGET_MS
    await this.#forEach([...urgent, ...others], async (queue, watchdog, index) => {
      if (index < Math.max(READS_AT_ONCE, urgent.length) || this.#clock.now() < endsAt)
        await queue.check(watchdog, this.store)
    })
  }

  /**
   * Counts the runs of the changed workflows, and then of the workflows whose counts are oldest, while the time budget
   * lasts.
   */
  async #tally({ changed, isWhole }: Scope): Promise<void> {
    const workflows = [...this.workflows.values()]
    const urgent = workflows.filter(({ name }) => changed.has(name))
    const others = workflows.filter((each) => isWhole && each.needsTally(this.now()) && !changed.has(each.name))
    others.sort((one, other) => one.talliedAt - other.talliedAt)
    const endsAt = this.#clock.now() + DETAILS_BUDGET_MS
    await withWatchdog(this.#clock, async (watchdog) => {
      for (const [index, workflow] of [...urgent, ...others].entries()) {
        if (index > urgent.length && this.#clock.now() >= endsAt) return
        await workflow.tally(watchdog, this.now())
      }
    })
  }

  async #readSchedules(): Promise<void> {
    const names = this.store.names.flatMap((name) => (name.startsWith(SCHEDULES) ? name.slice(SCHEDULES.length) : []))
    const schedules = names.map((name) => ({ name, findings: [] as Finding[] }))
    await this.#forEach(schedules, async (each, watchdog) => {
      each.findings = await watchdog.guard(() => diagnoseSchedules(this.#backend, each.name))
    })
    this.schedules = schedules
    this.#schedulesAt = this.now()
  }

  #countEphemeral(): void {
    for (const queue of this.queues.values()) {
      const stats = queue.reading?.stats
      if (!stats) continue
      // Use the first poll's totals as the baseline. Otherwise they would look like a burst after each start of the
      // server.
      queue.counted ??= this.#hasSampled ? NO_TOTALS : stats
      if (!queue.isEphemeral) continue
      this.ephemeralTotals = addGrowth(this.ephemeralTotals, queue.counted, stats)
      queue.counted = stats
    }
  }

  /** Updates the set of watched queues and workflows from the store's list of names. */
  async #follow(): Promise<void> {
    await withWatchdog(this.#clock, (watchdog) => watchdog.guard(() => this.store.beginPoll()))
    const [{ names }, { workflows }] = [this.store, this]
    const workflowOf = (name: string) => workflows.get(name) ?? new WatchedWorkflow(name, this.#backend)
    this.workflows = new Map(names.filter((name) => name.startsWith(WORKFLOW)).map((name) => [name, workflowOf(name)]))
  }

  async #forEach<T>(
    items: readonly T[],
    read: (item: T, watchdog: Watchdog, index: number) => Promise<void>,
  ): Promise<void> {
    await withWatchdog(this.#clock, (watchdog) =>
      Promise.all(items.map((item, index) => this.store.withPermit(() => read(item, watchdog, index)))),
    )
  }
}
