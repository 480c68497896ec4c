/**
 * One queue under watch: its driver, its history and its findings.
 *
 * Each round reads the counts, which is one request. The details take up to ten, so later rounds use them again. But old
 * details only confirm findings: they never begin one or end one.
 */
import type { Backend, QueueDriver, QueueStats } from '../../../contract/driver.js'
import type { Finding } from '../../../contract/finding.js'
import { type Details, readDetails, type Sample } from '../../../diagnosis/evidence.js'
import { findingsOf } from '../../../diagnosis/findings.js'
import { trendOf } from '../../../diagnosis/trend.js'
import { History } from './history.js'
import { hasRestarted, isSameTotals } from './totals.js'
import type { Watchdog } from './watchdog.js'

const DETAILS_MS = 10_000
/** Without a claim and without a change of the counts, only the settings can differ. */
const QUIET_DETAILS_MS = 30_000
/** Each store moves more due messages than this in one request, if it has them. */
const MANY_MOVED = 100

/** One update of the monitor, as each queue sees it. */
export interface Round {
  readonly watchdog: Watchdog
  /** Epoch milliseconds. */
  readonly now: () => number
  /** Until this instant a queue may read its counts again and again. */
  readonly catchUpUntil: number
}

export interface Reading extends Sample {
  readonly findings: readonly Finding[]
  readonly isDiagnosed: boolean
  readonly isEphemeral: boolean
  readonly details: Details
  /** The sample with which the monitor has read the details. */
  readonly detailed: Sample
}

export class WatchedQueue {
  readonly history = new History()
  /** The last reading that succeeded. It is out of date while there is an `error`. */
  reading: Reading | undefined
  error: Error | undefined
  readonly #driver: QueueDriver

  constructor(
    readonly name: string,
    backend: Backend,
  ) {
    this.#driver = backend.open(name, { close: () => this.close() })
  }

  /** Takes a sample and makes the findings. Never rejects: a failure becomes `error`. */
  async update(round: Round, wantsDetails: boolean): Promise<void> {
    try {
      const stats = await this.#readStats(round)
      const sample = { at: round.now(), stats }
      if (this.reading && hasRestarted(this.reading.stats, stats)) this.history.addGap()
      this.history.add(sample)
      const mayReuse = !wantsDetails && this.history.samples.length > 1
      this.reading = (mayReuse && this.#confirm(sample)) || (await this.#diagnose(sample, round))
      this.error = undefined
    } catch (error) {
      this.error = error as Error
      this.history.addGap()
    }
  }

  close(): Promise<void> {
    return this.#driver.close()
  }

  /**
   * Each read first ends the delays, leases and times to live that are over, but only of some hundred messages. Without a
   * worker, the others would count in their old state. A `sweep` would keep an ephemeral queue alive, so this reads again.
   */
  async #readStats({ watchdog, now, catchUpUntil }: Round): Promise<QueueStats> {
    for (let before = this.reading?.stats; ; ) {
      const stats = await watchdog.guard(() => this.#driver.stats())
      if (!mayHaveMoreDue(before, stats) || now() >= catchUpUntil) return stats
      before = stats
    }
  }

  /** Makes the reading of the old details, if these can still hold. */
  #confirm(sample: Sample): Reading | undefined {
    const { reading } = this
    if (!reading) return undefined
    const { detailed, details } = reading
    const isSame = isSameCounts(detailed.stats, sample.stats)
    const maxAgeMs = isSame && sample.stats.claimed === 0 ? QUIET_DETAILS_MS : DETAILS_MS
    if (sample.at - detailed.at >= maxAgeMs || sample.stats.dead !== detailed.stats.dead) return undefined
    const next = this.#readingOf(sample, details, detailed)
    // The stuck message may be the one that has moved.
    const mayBeFreed = !isSame && next.findings.some(({ code }) => code === 'stuck')
    return mayBeFreed || codesOf(next) !== codesOf(reading) ? undefined : next
  }

  async #diagnose(sample: Sample, { watchdog }: Round): Promise<Reading> {
    const details = await watchdog.guard(() => readDetails(this.#driver, sample, this.reading?.details))
    return this.#readingOf(sample, details, sample)
  }

  #readingOf({ at, stats }: Sample, details: Details, detailed: Sample): Reading {
    const { samples } = this.history
    const findings = findingsOf(this.name, samples, details)
    const isDiagnosed = stats.ready + stats.claimed === 0 || trendOf(samples) !== undefined
    // A queue that the store has just deleted answers with the default settings.
    const wasDeleted = this.reading?.isEphemeral === true && stats.enqueuedTotal === 0
    const isEphemeral = details.settings.ephemeral !== null || wasDeleted
    return { at, stats, findings, isDiagnosed, isEphemeral, details, detailed }
  }
}

function mayHaveMoreDue(before: QueueStats | undefined, stats: QueueStats): boolean {
  const rise = (name: 'ready' | 'dead' | 'expiredTotal' | 'droppedTotal') => stats[name] - (before?.[name] ?? 0)
  const returned = stats.delayed + stats.claimed > 0 ? Math.max(0, rise('ready')) : 0
  const ended = rise('dead') + rise('expiredTotal') + rise('droppedTotal')
  return stats.ready + stats.delayed + stats.claimed > 0 && returned + ended >= MANY_MOVED
}

function isSameCounts(one: QueueStats, other: QueueStats): boolean {
  const names = ['ready', 'delayed', 'claimed', 'limited', 'paused'] as const
  return names.every((name) => one[name] === other[name]) && isSameTotals(one, other)
}

function codesOf({ findings }: Reading): string {
  return findings.map(({ code }) => code).join()
}
