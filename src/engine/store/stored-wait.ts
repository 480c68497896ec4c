/**
 * How a claimed message tells other processes that it waits out a `RetryAfter` in a lane.
 *
 * The engine owns the progress of a split message until user code reports any, so the wait goes there. The progress of any other message
 * belongs to user code. Such a message gets a line in its log instead, but only for a long wait, because a log keeps few lines.
 */
import { asBuffer } from '../../contract/codec.js'
import type { StoredMessage } from '../../contract/driver.js'
import { isPartsProgress } from '../../contract/parts-progress.js'

const WAIT_LINE = 'Millrace waits out a RetryAfter of '

export interface PartsProgress {
  readonly partsDone: number
  readonly waitsUntil?: number
}

export function waitLine(ms: number): string {
  return `${WAIT_LINE}${Math.round(ms / 1_000)} s`
}

/** `undefined` for a progress that user code has reported. */
export function partsProgressIn(progress: Uint8Array | undefined): PartsProgress | undefined {
  const text = progress ? asBuffer(progress).toString() : ''
  return isPartsProgress(text) ? JSON.parse(text) : undefined
}

/** The end of the last wait of the present claim. It may have passed. */
export function waitEndOf({
  progress,
  log,
  claimedAt,
}: Pick<StoredMessage, 'progress' | 'log' | 'claimedAt'>): number | undefined {
  if (claimedAt === undefined) return undefined
  const line = log?.findLast(({ at, text }) => at >= claimedAt && text.startsWith(WAIT_LINE))
  return (
    (line && line.at + 1_000 * Number.parseInt(line.text.slice(WAIT_LINE.length), 10)) ||
    partsProgressIn(progress)?.waitsUntil
  )
}
