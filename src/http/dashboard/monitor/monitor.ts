/**
 * Polls a store on behalf of all dashboard tabs and Prometheus scrapes. A request starts a poll if the last one is old,
 * and concurrent requests share it. There is no background timer, so a store that nobody watches gets no load. The
 * files of this folder, in reading order:
 *
 *   monitor.ts           decides when to poll, and builds the responses
 *   sampler.ts           performs one poll of all queues and workflows
 *   watched-queue.ts     the samples and the findings of one queue
 *   watched-workflow.ts  the findings and the run counts of one workflow
 *   watched-space.ts     the findings of the whole store
 *   run-counts.ts        counts a workflow's runs in each state
 *   history.ts           the last hour of one queue's counters
 *   totals.ts            helpers for a queue's cumulative counters
 *   watchdog.ts          fails reads when the store stops responding
 *   outage-probe.ts      detects when the store goes down or comes back
 *   metrics.ts           converts a poll to Prometheus metrics
 */

import type { Backend } from '../../../contract/driver/driver.ts'
import type { RetryCount } from '../../../contract/driver/waiting-retries.ts'
import { ClosedError } from '../../../contract/errors/errors.ts'
import type { Finding } from '../../../contract/monitoring/finding.ts'
import { isGroup, partsOfGroup } from '../../../contract/reserved/names.ts'
import { type Clock, clockOf } from '../../../contract/runtime/clock.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import { Holders } from '../../../diagnosis/dead/homes.ts'
import type { Load } from '../../../diagnosis/load.ts'
import { describeSafely, Refusal } from '../../errors.ts'
import type { Overview, QueueHistory, QueueSummary, Routing, WorkflowSummary } from '../answers.ts'
import { showClaim } from '../routes/show.ts'
import type { RunCount } from './run-counts.ts'
import { Sampler, type Scope } from './sampler.ts'
import type { Totals } from './totals.ts'
import type { Reading, WatchedQueue } from './watched-queue.ts'

const POLL_MS = 2_000
/**
 * The minimum pause between the end of one poll of all queues and the start of the next, however long a poll takes. A
 * partial poll, such as one that rereads a changed queue, starts without this pause.
 */
const MIN_PAUSE_MS = 1_000
/**
 * The maximum age of the cached message samples of a queue that a user is viewing, because that page shows the progress
 * of claims.
 */
const VIEWED_DETAILS_MS = 1_500
const MAX_CHANGED = 1_000

/** The snapshot of the store from which `metrics.ts` builds the metrics. */
export interface Scrape {
  readonly findings: readonly Finding[]
  /** A queue that cannot be read has no `reading`. */
  readonly queues: readonly {
    readonly name: string
    readonly isEphemeral: boolean
    readonly reading?: Reading
    readonly load?: Load | undefined
    readonly retries?: RetryCount | undefined
  }[]
  readonly workflows: readonly (WorkflowSummary & { readonly counts: readonly RunCount[] })[]
  readonly schedules: Sampler['schedules']
  readonly ephemeralTotals: Totals
}

/**
 * Serves polled data about a store. While the store is down, its reading methods reject with the store's error within a
 * few seconds.
 */
export class Monitor {
  /** The kind of store, such as `'sqlite'` or `'redis'`. */
  readonly store: string
  readonly #clock: Clock
  readonly #sampler: Sampler
  #changed = new Set<string>()
  /** The poll that is currently running. The promise never rejects. */
  #updating: Promise<void> | undefined
  #dueAt = -Infinity
  #sampledAt = 0
  #outage: Error | undefined
  #isClosed = false

  constructor(backend: Backend) {
    this.store = backend.name
    this.#clock = clockOf(backend.scheduler)
    this.#sampler = new Sampler(backend, this.#clock)
  }

  async overview(): Promise<Overview> {
    await this.#refresh()
    const holders = this.#holders
    const queues = this.#queues.map((queue) => summaryOf(queue, holders))
    return {
      store: this.store,
      at: this.#sampledAt,
      findings: this.#sampler.space.findings,
      queues,
      workflows: this.#workflows,
    }
  }

  /**
   * Resolves to the details and the chart data of one queue. Rejects with the code `NOT_FOUND` if there is no such
   * queue, and with the read error if the queue cannot be read.
   */
  async history(name: string): Promise<QueueHistory> {
    await this.#updating
    const known = this.#sampler.queues.get(name)
    const detailsMs = this.#sampler.now() - (known?.checked?.at ?? -Infinity)
    if (!known?.error && detailsMs >= VIEWED_DETAILS_MS) this.invalidate(name)
    await this.#refresh()
    const queue = this.#sampler.queues.get(name)
    if (queue?.error) throw queue.error
    if (!queue?.reading || !queue.checked) throw new Refusal('NOT_FOUND', `there is no queue ${describeName(name)}`)
    const { details } = queue.checked
    const claims = details.claims.map(showClaim)
    const { settings, pipelines, failingKeys, pausedKeys, retryCount } = details
    const series = queue.history.series()
    const holders = this.#holders
    const held = holders.heldFor(name)
    return {
      ...queue.reading,
      ...routingOf(name, queue.reading, holders),
      settings,
      series,
      claims,
      ...(held.length > 0 && { routedTo: held.map(({ holder }) => holder) }),
      ...(failingKeys && { failingKeys }),
      ...(retryCount && { retryCount }),
      ...(pausedKeys.length > 0 && { pausedKeys }),
      ...(pipelines.length > 0 && { pipelines }),
    }
  }

  /**
   * Resolves to the data for the metrics. It waits for a second poll if a queue has no rates yet, because a queue with
   * problems would otherwise look healthy.
   */
  async scrape(): Promise<Scrape> {
    await this.#refresh(true)
    if (this.#queues.some(({ reading, error }) => !error && !reading?.isDiagnosed)) {
      // Wait 5 ms longer, because a timer may fire slightly early.
      await new Promise<void>((resolve) => this.#clock.after(this.#dueAt - this.#clock.now() + 5, resolve))
      await this.#refresh(true)
    }
    const holders = this.#holders
    const queues = this.#queues.map(({ name, isEphemeral, reading: own, load, checked, error }) => {
      if (!own || error) return { name, isEphemeral }
      const reading = { ...own, findings: routingOf(name, own, holders).findings }
      return { name, isEphemeral, reading, load, retries: checked?.details.retryCount }
    })
    const workflows = [...this.#sampler.workflows.values()].flatMap(({ summary, counts }) =>
      summary ? { ...summary, counts } : [],
    )
    const { space, schedules, ephemeralTotals } = this.#sampler
    return { findings: space.findings, queues, workflows, schedules, ephemeralTotals }
  }

  /** Makes the next request reread this queue or workflow. `name` is its name in the store. */
  invalidate(name: string): void {
    // Limit the set, because changes pile up while nobody polls. The next full poll reads the counters of all queues
    // anyway.
    if (this.#changed.size < MAX_CHANGED) this.#changed.add(name)
  }

  /** Makes the next request reload the list of queue names. Call it after creating or removing the queue `name`. */
  forget(name: string): void {
    this.#sampler.store.expire()
    this.invalidate(name)
  }

  /** Closes the monitor's drivers. The backend stays open. */
  async close(): Promise<void> {
    this.#isClosed = true
    await this.#updating
    await this.#sampler.close()
  }

  /**
   * The queues that have been read at least once. A queue that is discovered at the end of a poll is first read in the
   * next poll.
   */
  get #queues(): WatchedQueue[] {
    return [...this.#sampler.queues.values()].filter(({ isNew }) => !isNew)
  }

  get #holders(): Holders {
    return new Holders(this.#queues.map(({ name, census }) => [name, census.result]))
  }

  get #workflows(): WorkflowSummary[] {
    return [...this.#sampler.workflows.values()].flatMap(({ summary }) => summary ?? [])
  }

  get #needsDetails(): boolean {
    const { workflows, needsSchedules, now } = this.#sampler
    return (
      needsSchedules ||
      this.#queues.some(({ needsDetails }) => needsDetails) ||
      [...workflows.values()].some((each) => each.needsCounts(now()))
    )
  }

  async #refresh(isThorough = false): Promise<void> {
    // Wait for a running poll, and then decide again. That poll may have started before the last change, or may skip
    // the details that this request needs.
    while (this.#updating !== undefined) await this.#updating
    if (this.#isClosed) throw new ClosedError('the dashboard')
    const isWhole = this.#clock.now() >= this.#dueAt
    const hasWork = this.#changed.size > 0 || (isThorough && this.#needsDetails)
    if (isWhole || (hasWork && !this.#outage)) {
      this.#updating = this.#update({ changed: this.#changed, isWhole, isThorough })
      await this.#updating
    }
    if (this.#outage) throw this.#outage
  }

  async #update(scope: Scope): Promise<void> {
    const { isWhole } = scope
    this.#changed = new Set()
    if (isWhole) this.#sampledAt = this.#sampler.now()
    this.#outage = await this.#sampler.update(scope).then(
      () => undefined,
      (error: Error) => error,
    )
    // Schedule from the previous due time, not from now. Otherwise a tab that asks slightly early would get only every
    // second poll.
    if (isWhole) this.#dueAt = Math.max(this.#dueAt + POLL_MS, this.#clock.now() + MIN_PAUSE_MS)
    this.#updating = undefined
  }
}

function summaryOf(queue: WatchedQueue, holders: Holders): QueueSummary {
  const { name, reading, error, history } = queue
  const names = { name, ...(isGroup(name) && partsOfGroup(name)) }
  if (error || !reading) return { ...names, error: describeSafely(error?.message, undefined) }
  const { stats, isDiagnosed } = reading
  const retryCount = queue.checked?.details.retryCount
  return {
    ...names,
    stats,
    isDiagnosed,
    ...(retryCount && { retryCount }),
    ...routingOf(name, reading, holders),
    ...history.rates(),
  }
}

/**
 * Returns the dead letters that `deadLetter({ to })` has moved out of a queue or into it, and the queue's findings,
 * including those about these dead letters.
 */
function routingOf(name: string, reading: Reading, holders: Holders): Routing & Pick<Reading, 'findings'> {
  const { findings, stats, at } = reading
  const routedFrom = holders.homesIn(name)
  const routed = holders
    .heldFor(name)
    .map(({ holder, count, isPartial }) => ({ queue: holder, count, isCut: isPartial }))
  return {
    findings: holders.withLetters(findings, name, stats, at),
    ...(routedFrom.length > 0 && { routedFrom }),
    ...(routed.length > 0 && { routed }),
    ...(holders.unreadFor(name, stats).length > 0 && { isRoutingCut: true }),
  }
}
