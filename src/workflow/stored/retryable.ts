import type { RunRecord } from './record.ts'

/** The work that a retry of an ended run repeats, or why there is none. */
export function retryable(record: RunRecord): 'steps' | 'undos' | 'undone' | 'finished' {
  const { historyId, undoFailed = [], hasUndone, state, cancelReason } = record
  if (historyId === undefined) return 'finished'
  if (undoFailed.length > 0) return 'undos'
  if (state !== 'failed') return 'finished'
  if (hasUndone) return 'undone'
  return cancelReason === undefined ? 'steps' : 'finished'
}

export function hasWorkForRetry(record: RunRecord): boolean {
  return ['steps', 'undos'].includes(retryable(record))
}
