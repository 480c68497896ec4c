/**
 * Measures the disk of a database. `disk-reserve.ts` says why a part of it stays free.
 */
import { statfsSync } from 'node:fs'

/** SQLite leaves this much of its disk free, or an eighth of a smaller disk. @limit A queue */
const RESERVE_BYTES = 8 * 1024 * 1024

interface Disk {
  readonly maxBytes: number
  readonly freeBytes: number
  readonly reserveBytes: number
}

/** `undefined` if the file system does not tell. */
export function diskOf(path: string): Disk | undefined {
  try {
    const { bsize, blocks, bavail, bfree } = statfsSync(path)
    const [maxBytes, freeBytes] = [blocks * bsize, (process.geteuid?.() === 0 ? bfree : bavail) * bsize]
    return blocks > 0 ? { maxBytes, freeBytes, reserveBytes: Math.min(RESERVE_BYTES, maxBytes / 8) } : undefined
  } catch {
    return undefined
  }
}

/** No `MillraceError`, so that the operations of the transaction run again one by one. */
export class ReserveError extends Error {}
