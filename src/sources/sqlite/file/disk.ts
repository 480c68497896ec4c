/**
 * Measures the size and the free space of the disk that holds a database. `disk-reserve.ts` uses it to keep some space
 * free, and `space.ts` to report the remaining capacity.
 */
import { statfsSync } from 'node:fs'

/**
 * The SQLite backend keeps this much disk space free, or an eighth of the disk if that is less, so that messages can
 * still be deleted. @limit A queue
 */
const RESERVE_BYTES = 8 * 1024 * 1024

interface Disk {
  readonly maxBytes: number
  readonly freeBytes: number
  readonly reserveBytes: number
}

/**
 * Returns the measurements of the disk that contains `path`, or `undefined` if the file system does not report them.
 */
export function diskOf(path: string): Disk | undefined {
  try {
    const { bsize, blocks, bavail, bfree } = statfsSync(path)
    const [maxBytes, freeBytes] = [blocks * bsize, (process.geteuid?.() === 0 ? bfree : bavail) * bsize]
    return blocks > 0 ? { maxBytes, freeBytes, reserveBytes: Math.min(RESERVE_BYTES, maxBytes / 8) } : undefined
  } catch {
    return undefined
  }
}

/**
 * Thrown when a transaction would use reserved disk space. It is deliberately not a `MillraceError`, so that
 * `GroupCommit` retries the transaction's operations one by one.
 */
export class ReserveError extends Error {}
