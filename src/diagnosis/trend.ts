/**
 * Computes arrival, completion and failure rates from successive samples of a queue's counters. The diagnosis rules and
 * the dashboard's charts use them.
 */
import type { QueueStats } from '../contract/driver/driver.ts'
import type { Sample } from './evidence.ts'

/** The time window of a trend. A longer window would keep reporting a problem long after it ended. */
const WINDOW_MS = 20_000
/** Samples from before a gap of this length are ignored, because they are too old to describe the present. */
const MAX_GAP_MS = 300_000
/** The minimum time that samples must span to give meaningful rates. */
const MIN_SPAN_MS = 900

/** How many messages became ready in a period, and how many were acked, forwarded or dead-lettered. */
export interface Traffic {
  readonly arrived: number
  readonly finished: number
}

export interface Trend extends Traffic {
  readonly samples: readonly Sample[]
  readonly seconds: number
  readonly died: number
  /** The number of failed attempts. If the store does not count those, it is the number of new dead letters. */
  readonly failed: number
  /** The mean number of claimed messages, as an estimate of the busy concurrency slots. */
  readonly lanes: number
}

/**
 * Computes the traffic between two samples. A delayed message counts as arrived when it is due, so a queue that only
 * collects reminders has no arrivals. Retries that an operator runs in bulk are not counted, because they are a one-off
 * backlog and not a rate.
 */
export function trafficBetween(from: QueueStats, to: QueueStats): Traffic {
  const done = to.ackedTotal + to.forwardedTotal - from.ackedTotal - from.forwardedTotal
  const removed = to.purgedTotal + to.cancelledTotal - from.purgedTotal - from.cancelledTotal - trimmedBetween(from, to)
  // The totals do not say in which state a message was purged or cancelled. Assume that it was delayed, up to the
  // number of delayed messages.
  const neverDue = Math.min(Math.max(0, removed), from.delayed)
  const byHand = (to.endedRetriesTotal ?? 0) - (from.endedRetriesTotal ?? 0)
  return {
    arrived: Math.max(0, to.enqueuedTotal - from.enqueuedTotal - (to.delayed - from.delayed) - neverDue - byHand),
    finished: Math.max(0, done) + Math.max(0, deathsBetween(from, to)),
  }
}

/**
 * Counts the new dead letters between two samples. It adds the trimmed ones, because at `retention.maxDead` the `dead`
 * count no longer grows.
 */
export function deathsBetween(from: QueueStats, to: QueueStats): number {
  return to.dead - from.dead + trimmedBetween(from, to)
}

function failuresBetween(from: QueueStats, to: QueueStats): number {
  return to.failedTotal === undefined ? deathsBetween(from, to) : to.failedTotal - (from.failedTotal ?? 0)
}

function trimmedBetween(from: QueueStats, to: QueueStats): number {
  return (to.trimmedTotal ?? 0) - (from.trimmedTotal ?? 0)
}

/**
 * Computes the trend of the most recent samples. `all` must be sorted oldest first. Returns `undefined` if the samples
 * span too little time.
 */
export function trendOf(all: readonly Sample[]): Trend | undefined {
  const samples = recentOf(all)
  const [first, last] = [samples[0], samples.at(-1)]
  if (!first || !last || last.at - first.at < MIN_SPAN_MS) return undefined
  return {
    ...trafficBetween(first.stats, last.stats),
    samples,
    seconds: (last.at - first.at) / 1_000,
    died: deathsBetween(first.stats, last.stats),
    failed: failuresBetween(first.stats, last.stats),
    lanes: samples.reduce((sum, { stats }) => sum + stats.claimed, 0) / samples.length,
  }
}

/**
 * Returns the samples within the trend's window. It does not reach back across a gap, a pause or resume, or a reset of
 * the queue's counters.
 */
function recentOf(all: readonly Sample[]): readonly Sample[] {
  const now = all.at(-1)?.at ?? 0
  const first = all.findLastIndex(({ at, stats }, index) => {
    const before = all[index - 1]
    if (!before || now - at >= WINDOW_MS || at - before.at > MAX_GAP_MS) return true
    return before.stats.enqueuedTotal > stats.enqueuedTotal || before.stats.paused !== stats.paused
  })
  return all.slice(first)
}
