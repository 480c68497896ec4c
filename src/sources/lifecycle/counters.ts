/**
 * Defines the counters that are stored with each queue, and the helpers that update them. `QueueStore` updates the
 * counters at every state change, so `stats()` and the length limits never have to count messages.
 */

import type { Losses, Retention } from '../../contract/driver/driver.ts'
import type { Message } from './message.ts'

/** The cumulative counters. They only ever increase, from the creation of the queue. */
export const TOTALS = ['enqueued', 'acked', 'forwarded', 'purged', 'expired', 'cancelled', 'dropped'] as const
export type Total = (typeof TOTALS)[number]
/** Further cumulative counters, which `stats()` omits while they are 0. */
export const LATE_TOTALS = ['trimmed', 'failed', 'pauses', 'endedRetries'] as const

/** The counters of a queue. They are stored with it. */
export interface Counters extends Record<Total | keyof Losses | 'ready' | 'delayed' | 'claimed' | 'dead', number> {
  /** The total size of all ready, delayed and claimed messages. `readyBytes` covers only the ready messages. */
  bytes: number
  readyBytes: number
  /**
   * The sequence number of the latest message to arrive in the queue. The next three fields are sequence numbers too:
   * `fence` of the latest claim, `deaths` of the latest dead letter, and `ends` of the latest finished message. A large
   * result counts as several outcomes towards the retention limit, so `ends` can skip numbers (see `weightOf`).
   */
  arrivals: number
  fence: number
  deaths: number
  ends: number
  /** When the latest message arrived. This value never decreases, even if the clock is set back. */
  latestArrivalAt: number
  /**
   * The outcomes (records of finished messages) whose sequence number is at most `forgotten` count as deleted, even if
   * the store has not removed them yet. So do the outcomes from before the time `forgottenBefore`. Both limits are
   * stored, so that raising the `retention` setting does not bring those outcomes back.
   */
  forgotten: number
  forgottenBefore: number
  /**
   * When the queue next checks its follow-ups: newer versions of messages, which wait for a running message with the
   * same id (see `follow-ups.ts`). 0 means that the queue has no follow-ups. After the last follow-up is gone, the next
   * check resets the value to 0.
   */
  followUpsDueAt: number
  /** How many dead letters the `retention` setting has deleted. They are also counted in `purged`. */
  trimmed: number
  /** The total number of failed attempts. */
  failed: number
  /**
   * How often the queue or one of its keys was paused. The next field, `endedRetries`, counts the failed messages that
   * `QueueDriver.endRetries` has made ready early or turned into dead letters.
   */
  pauses: number
  endedRetries: number
}

/** The names of all counters. Append new ones: the base schema of SQLite has the columns before `followUpsDueAt`. */
export const COUNTERS: readonly (keyof Counters)[] = [
  ...TOTALS,
  ...(['ready', 'delayed', 'claimed', 'dead', 'bytes', 'readyBytes'] as const),
  ...(['arrivals', 'fence', 'deaths', 'ends', 'latestArrivalAt', 'forgotten', 'forgottenBefore'] as const),
  ...(['missed', 'generation', 'followUpsDueAt'] as const),
  ...LATE_TOTALS,
]

export function newCounters(): Counters {
  return Object.fromEntries(COUNTERS.map((name) => [name, 0])) as unknown as Counters
}

/** Adds a message to the counters of its state (`by` is 1), or subtracts it (`by` is -1). */
export function countMessage(counters: Counters, { state, size }: Message, by: 1 | -1): void {
  // `counters[state]` would be shorter, but slower: V8 has to look up a varying property name on every call.
  if (state === 'ready') counters.ready += by
  else if (state === 'claimed') counters.claimed += by
  else if (state === 'delayed') counters.delayed += by
  else if (state === 'dead') counters.dead += by
  if (state === 'ready' || state === 'claimed' || state === 'delayed') counters.bytes += by * size
  if (state === 'ready') counters.readyBytes += by * size
}

export function countEnd(counters: Counters, total: Total): void {
  counters[total] += 1
  if (total === 'dropped' || total === 'expired') counters.missed += 1
}

/**
 * The total bytes that the stored results of one queue should use. Each of the `maxOutcomes` retained results gets an
 * equal share, but at least `MIN_RESULT_ROOM`.
 */
export const ALL_RESULTS_ROOM = 200_000_000
export const MIN_RESULT_ROOM = 1_000
/**
 * Protects the memory and Redis backends from filling up with outcomes (the records of finished messages). When less
 * than this fraction of the store is free, each queue deletes outcomes early, until its outcomes take at most this
 * fraction of the free space. This applies only to queues with the default `maxOutcomes`.
 */
export const FREE_SHARE = 1 / 4

/**
 * Returns how much a finished message counts towards `maxOutcomes`. That is normally 1. A message with a large result
 * counts more, so that `maxOutcomes` also limits the total size of the results.
 */
export function weightOf(result: Uint8Array | null | undefined, { maxOutcomes }: Retention): number {
  if (!result || result.byteLength <= MIN_RESULT_ROOM) return 1
  return Math.max(1, Math.ceil(result.byteLength / Math.max(MIN_RESULT_ROOM, ALL_RESULTS_ROOM / maxOutcomes)))
}

/**
 * Computes which records of finished messages have expired: those with a sequence number up to `forgotten`, and those
 * that ended before `forgottenBefore`.
 */
export function forgottenOf(
  counters: Counters,
  { maxOutcomes, outcomesMs }: Retention,
  now: number,
): Pick<Counters, 'forgotten' | 'forgottenBefore'> {
  // With `outcomesMs: 0`, expire the records by sequence number instead of by time. The retention may be increased
  // within this same millisecond, and a time cut-off would then also hide the records stored after that.
  const kept = outcomesMs > 0 ? maxOutcomes : 0
  return {
    forgotten: Math.max(counters.forgotten, counters.ends - kept),
    forgottenBefore: Math.max(counters.forgottenBefore, Math.min(now, Math.floor(now - outcomesMs) + 1)),
  }
}
