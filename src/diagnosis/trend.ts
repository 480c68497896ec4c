/**
 * Makes rates of samples.
 */
import type { QueueStats } from '../contract/driver/driver.ts'
import type { Sample } from './evidence.ts'

/** A diagnosis looks back so far. A longer time would show a trouble long after its end. */
const WINDOW_MS = 20_000
/** A sample from before a longer gap says nothing of the present. */
const MAX_GAP_MS = 300_000
/** Samples that lie closer together give no rates. */
const MIN_SPAN_MS = 900

/** How many messages have become ready, and how many the consumers have ended. */
export interface Traffic {
  readonly arrived: number
  readonly finished: number
}

export interface Trend extends Traffic {
  readonly samples: readonly Sample[]
  readonly seconds: number
  readonly died: number
  /** The attempts that have failed. If the store does not count them, only the last ones. */
  readonly failed: number
  /** The mean number of claims. */
  readonly lanes: number
}

/**
 * A delayed message arrives when it is due. So a queue that only collects reminders has no arrivals. The retries that an operator runs
 * at once are a backlog, and no rate with which the workers must keep up.
 */
export function trafficBetween(from: QueueStats, to: QueueStats): Traffic {
  const done = to.ackedTotal + to.forwardedTotal - from.ackedTotal - from.forwardedTotal
  const removed = to.purgedTotal + to.cancelledTotal - from.purgedTotal - from.cancelledTotal - trimmedBetween(from, to)
  // The totals do not say in which state a message was removed. So this takes it for delayed, as far as there were any.
  const neverDue = Math.min(Math.max(0, removed), from.delayed)
  const byHand = (to.endedRetriesTotal ?? 0) - (from.endedRetriesTotal ?? 0)
  return {
    arrived: Math.max(0, to.enqueuedTotal - from.enqueuedTotal - (to.delayed - from.delayed) - neverDue - byHand),
    finished: Math.max(0, done) + Math.max(0, deathsBetween(from, to)),
  }
}

/** At `retention.maxDead`, messages die although the number of dead letters stays the same. */
export function deathsBetween(from: QueueStats, to: QueueStats): number {
  return to.dead - from.dead + trimmedBetween(from, to)
}

function failuresBetween(from: QueueStats, to: QueueStats): number {
  return to.failedTotal === undefined ? deathsBetween(from, to) : to.failedTotal - (from.failedTotal ?? 0)
}

function trimmedBetween(from: QueueStats, to: QueueStats): number {
  return (to.trimmedTotal ?? 0) - (from.trimmedTotal ?? 0)
}

/** The trend of the last samples, which come oldest first. `undefined` if they are too few. */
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

/** Stops at a gap, at the beginning or the end of a pause, and where the queue was made anew. */
function recentOf(all: readonly Sample[]): readonly Sample[] {
  const now = all.at(-1)?.at ?? 0
  const first = all.findLastIndex(({ at, stats }, index) => {
    const before = all[index - 1]
    if (!before || now - at >= WINDOW_MS || at - before.at > MAX_GAP_MS) return true
    return before.stats.enqueuedTotal > stats.enqueuedTotal || before.stats.paused !== stats.paused
  })
  return all.slice(first)
}
