/**
 * Names the state in which a user has seen a message or a pause. The dashboard's page uses this file, so it imports only types.
 */
import type { ExpectedState, QueueStats } from '../contract/driver/driver.ts'
import type { RemedyAction } from '../contract/monitoring/finding.ts'

type Shown = { readonly state: string } & Partial<
  Readonly<Record<'dueAt' | 'claimedAt' | 'deadAt' | 'endedAt', number>>
>

/** Takes a listed message or an explanation. Returns `undefined` in a state that no retry changes. */
export function seenOf({ state, dueAt, claimedAt, deadAt, endedAt }: Shown): ExpectedState | undefined {
  if (state === 'delayed') return { state, at: dueAt }
  if (state === 'claimed') return { state, at: claimedAt }
  return state === 'dead' ? { state, at: deadAt ?? endedAt } : undefined
}

/** The action that ends the present pause of a queue or a key, and no later one. */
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
