/**
 * Captures the state of a message or a pause as the user saw it. A retry or a resume passes that state as a
 * precondition, so that it does nothing if the state has changed since. The dashboard's browser bundle includes this
 * file, so it imports only types.
 */
import type { ExpectedState, QueueStats } from '../contract/driver/driver.ts'
import type { RemedyAction } from '../contract/monitoring/finding.ts'

type Shown = { readonly state: string } & Partial<
  Readonly<Record<'dueAt' | 'claimedAt' | 'deadAt' | 'endedAt', number>>
>

/**
 * Returns the `expect` precondition for retrying a listed or explained message. Returns `undefined` unless the message
 * is delayed, claimed or dead.
 */
export function seenOf({ state, dueAt, claimedAt, deadAt, endedAt }: Shown): ExpectedState | undefined {
  if (state === 'delayed') return { state, at: dueAt }
  if (state === 'claimed') return { state, at: claimedAt }
  return state === 'dead' ? { state, at: deadAt ?? endedAt } : undefined
}

/**
 * Returns the action that resumes a queue or a key. The action ends only the current pause, not a pause that begins
 * later.
 */
export function resumeOf(queue: string, stats: QueueStats, key?: string, pausedKeys?: readonly string[]): RemedyAction {
  const seen = pausedKeys ? seenPauses(stats, pausedKeys) : { pausesTotal: stats.pausesTotal ?? 0 }
  return { verb: 'resume', queue, ...(key !== undefined && { key }), ...seen }
}

export function seenPauses(
  { paused, pausesTotal = 0 }: QueueStats,
  pausedKeys: readonly string[] = [],
): Record<'pausesTotal' | 'pausedCount', number> {
  return { pausesTotal, pausedCount: Number(paused) + pausedKeys.length }
}
