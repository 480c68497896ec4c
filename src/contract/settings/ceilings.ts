/**
 * Fixed size limits that no option can change, such as the maximum size of headers. The engine and the stores check
 * them when a value is written. They are not checked on reads, so larger values that are already stored remain
 * readable.
 */
import type { NewMessage } from '../driver/driver.ts'
import { LimitError } from '../errors/errors.ts'

export const CEILINGS = {
  /** The total size of one message's header names and values. Larger headers cause a `LimitError`. @limit A message */
  maxHeaderBytes: 64 * 1024,
  /**
   * The size of a progress value, which is sent with each lease renewal. The worker drops a larger one, and warns.
   * @limit A message
   */
  maxProgressBytes: 64 * 1024,
  /** The size of a cursor. For a larger one, `advance()` throws a `LimitError`. @limit A message */
  maxCursorBytes: 64 * 1024,
  /**
   * The size of a result. For a larger one, `ack()` rejects with a `LimitError`. If a handler returns it, the message is done, and its
   * outcome has a `resultError`. On etcd, the result must also fit one transaction.
   * @limit A message
   */
  maxResultBytes: 16 * 1024 * 1024,
  /**
   * The number of groups of one topic, because a publish stores a copy in each group atomically. Creating one more
   * causes a `LimitError`.
   * @limit A queue
   */
  maxGroups: 10_000,
} as const

/** The number of lines in a message's log. A further line drops the oldest. @limit A message */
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

/**
 * The maximum length of `ClaimRequest.skipKeys`. The store has to step over each of these keys in every claim, so a
 * longer list would slow down the other keys.
 */
export const MAX_SKIP_KEYS = 256
