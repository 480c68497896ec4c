/**
 * The limits that no option changes. They hold for new values only, so stored ones still open.
 */
import type { NewMessage } from './driver.js'
import { LimitError } from './errors.js'

export const CEILINGS = {
  /** The names and values of one message's headers. */
  maxHeaderBytes: 64 * 1024,
  /** Each renewal of the claim carries its progress and its cursor. */
  maxProgressBytes: 64 * 1024,
  maxCursorBytes: 64 * 1024,
  maxResultBytes: 16 * 1024 * 1024,
  /** The groups of one topic. A publish stores a copy in each, in one atomic step. */
  maxGroups: 10_000,
} as const

/** How many lines of its log a message keeps. */
export const LOG_LINES_KEPT = 100

export function checkCeiling(limit: keyof typeof CEILINGS, value: number): void {
  if (value > CEILINGS[limit]) throw new LimitError(limit, CEILINGS[limit], value)
}

/** The size of a message as `maxBytes` and `maxBatchBytes` count it: its payload and its headers. */
export function sizeOf({ bytes, headers }: Pick<NewMessage, 'bytes' | 'headers'>): number {
  let size = bytes.byteLength
  for (const name in headers) size += Buffer.byteLength(name) + Buffer.byteLength(headers[name] as string)
  return size
}
