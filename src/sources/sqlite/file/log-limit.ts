/**
 * Limits the size of SQLite's write-ahead log. `Connection.begin` checks the limit before each transaction.
 *
 * SQLite only resets the log after a checkpoint during which no commit has happened. With several busy processes, some
 * commit always happens, and the log would grow without limit. So once the log exceeds {@link MAX_LOG_BYTES}, every
 * process pauses its writes until one of them has truncated it.
 */
import { performance } from 'node:perf_hooks'
import type { Statements } from '../database.ts'

/**
 * The log size at which SQLite runs an automatic checkpoint. A busy queue rewrites the same few pages, so a larger log
 * means that each page is copied less often.
 */
export const CHECKPOINT_BYTES = 16_000_000
const MAX_LOG_BYTES = 20_000_000
/**
 * How long writers wait for a reader that blocks the checkpoint. After that they continue, and the log grows until the
 * reader's transaction finishes.
 */
const READER_WAIT_MS = 250

const EMPTY_LOG = 'PRAGMA wal_checkpoint(TRUNCATE)'

export class LogLimit {
  readonly onLongReader: () => void
  /** The log page at which a reader is blocking the checkpoint, and since when. */
  #stop: { readonly page: number; readonly since: number } | undefined

  constructor(onLongReader: () => void) {
    this.onLongReader = onLongReader
  }

  isPassedBy(logBytes: number): boolean {
    if (logBytes <= MAX_LOG_BYTES) this.#stop = undefined
    return logBytes > MAX_LOG_BYTES
  }

  /** Tries to truncate the log. Returns whether the next transaction may begin. */
  shorten(statements: Statements, logBytes: number): boolean {
    const [pages, copied] = copyLog(statements)
    // A negative page count means that another connection is running a checkpoint.
    if (pages < 0) return this.#hasWaitedOut
    if (copied === pages) {
      this.#stop = undefined
      return true
    }
    if (this.#stop?.page !== copied) this.#stop = { page: copied, since: performance.now() }
    if (this.#hasWaitedOut && logBytes > 2 * MAX_LOG_BYTES) this.onLongReader()
    return this.#hasWaitedOut
  }

  get #hasWaitedOut(): boolean {
    return this.#stop !== undefined && performance.now() - this.#stop.since >= READER_WAIT_MS
  }
}

/**
 * Runs a truncating checkpoint. Returns the number of pages in the log, and how many of them have been copied into the
 * database.
 */
export function copyLog(statements: Statements): [pages: number, copied: number] {
  try {
    const [, pages, copied] = statements.rows(EMPTY_LOG)[0] as [number, number, number]
    return [pages, copied]
  } catch {
    // Ignore the error. On a full disk the checkpoint fails, but a transaction may still fit into the log. If it does
    // not, that transaction reports the cause.
    return [0, 0]
  }
}
