/**
 * Keeps the log of the database short.
 *
 * SQLite starts the log again only if no commit came while it copied the log into the file. With several busy processes that
 * never happens. So past {@link MAX_LOG_BYTES} each of them stops writing until one has emptied the log.
 */
import { performance } from 'node:perf_hooks'
import type { Statements } from '../database.ts'

/**
 * When the log has this many bytes, SQLite copies them into the file. A busy queue writes the same few pages again and again,
 * so a longer log means fewer copies.
 */
export const CHECKPOINT_BYTES = 16_000_000
const MAX_LOG_BYTES = 20_000_000
/** How long writers wait for a reader that still needs the log. Then they go on, and the log grows until that reader ends. */
const READER_WAIT_MS = 250

const EMPTY_LOG = 'PRAGMA wal_checkpoint(TRUNCATE)'

export class LogLimit {
  readonly onLongReader: () => void
  /** The page of the log at which a reader has stopped the copy, and since when. */
  #stop: { readonly page: number; readonly since: number } | undefined

  constructor(onLongReader: () => void) {
    this.onLongReader = onLongReader
  }

  isPassedBy(logBytes: number): boolean {
    if (logBytes <= MAX_LOG_BYTES) this.#stop = undefined
    return logBytes > MAX_LOG_BYTES
  }

  /** Tries to empty the log. Returns whether a transaction may begin. */
  shorten(statements: Statements, logBytes: number): boolean {
    const [pages, copied] = copyLog(statements)
    // Another connection copies the log.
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

/** Returns how many pages the log has, and how many of them are in the file now. */
export function copyLog(statements: Statements): [pages: number, copied: number] {
  try {
    const [, pages, copied] = statements.rows(EMPTY_LOG)[0] as [number, number, number]
    return [pages, copied]
  } catch {
    // On a full disk the copy fails, while a transaction may still fit into the log. If not, it reports the cause.
    return [0, 0]
  }
}
