import type { Losses, Retention } from '../../contract/driver/driver.ts'
import type { Message } from './message.ts'

/** The counters that only grow, from the creation of the queue. */
export const TOTALS = ['enqueued', 'acked', 'forwarded', 'purged', 'expired', 'cancelled', 'dropped'] as const
export type Total = (typeof TOTALS)[number]
/** The totals that `stats` leaves out while they are 0. */
export const LATE_TOTALS = ['trimmed', 'failed', 'pauses', 'endedRetries'] as const

/** The counters of a queue. They are stored with it. */
export interface Counters extends Record<Total | keyof Losses | 'ready' | 'delayed' | 'claimed' | 'dead', number> {
  /** The size of all ready, delayed and claimed messages, and of the ready ones alone. */
  bytes: number
  readyBytes: number
  /** The number of the last arrival, the last claim, the last dead letter and the last ended message. `ends` skips numbers: see `weightOf`. */
  arrivals: number
  fence: number
  deaths: number
  ends: number
  /** When the latest message arrived. A clock that is set back does not lower it. */
  latestArrivalAt: number
  /** Outcomes up to this number, and from before this instant, stay forgotten when the retention grows. */
  forgotten: number
  forgottenBefore: number
  /** When the queue next checks its follow-ups. 0 if it has none. */
  followUpsDueAt: number
  /** The part of `purged` that `retention` has deleted. */
  trimmed: number
  /** The attempts that have failed. */
  failed: number
  /** The pauses of the queue and of its keys, and the waits that `endRetries` has ended. */
  pauses: number
  endedRetries: number
}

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

/** Adds a message to the counters of its state, or takes it out. */
export function countMessage(counters: Counters, { state, size }: Message, by: 1 | -1): void {
  // `counters[state]` would be shorter, but V8 looks a changing name up each time.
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

/** The bytes that the results of a queue may take in all, unless `maxOutcomes` gives each less than `MIN_RESULT_ROOM`. */
export const ALL_RESULTS_ROOM = 200_000_000
export const MIN_RESULT_ROOM = 1_000
/**
 * In memory and on Redis, the default `maxOutcomes` yields once less than this share of the store is free. The outcomes of a queue
 * may then take this share of the free room.
 */
export const FREE_SHARE = 1 / 4

/** As how many outcomes one with this result counts. So the count that bounds the outcomes also bounds their bytes. */
export function weightOf(result: Uint8Array | null | undefined, { maxOutcomes }: Retention): number {
  if (!result || result.byteLength <= MIN_RESULT_ROOM) return 1
  return Math.max(1, Math.ceil(result.byteLength / Math.max(MIN_RESULT_ROOM, ALL_RESULTS_ROOM / maxOutcomes)))
}

/** The outcomes that are forgotten now: those up to a number, and those from before an instant. */
export function forgottenOf(
  counters: Counters,
  { maxOutcomes, outcomesMs }: Retention,
  now: number,
): Pick<Counters, 'forgotten' | 'forgottenBefore'> {
  // With `outcomesMs: 0`, forget by number. An instant would also hide the outcomes that end later in this millisecond,
  // after the retention has grown.
  const kept = outcomesMs > 0 ? maxOutcomes : 0
  return {
    forgotten: Math.max(counters.forgotten, counters.ends - kept),
    forgottenBefore: Math.max(counters.forgottenBefore, Math.min(now, Math.floor(now - outcomesMs) + 1)),
  }
}
