/**
 * Speeds up the check in `OpenFiles`, which verifies before each commit that the database, its `-wal` file and its
 * `-shm` file still exist. During rapid commits, one `stat` call on their folder replaces the three `stat` calls on the
 * files.
 *
 * That works because deleting, renaming or replacing a file changes the folder's timestamp, while writing to a file
 * does not.
 */
import { type Stats, statSync } from 'node:fs'
import { performance } from 'node:perf_hooks'

/**
 * The folder's timestamp replaces a check of the individual files for at most this long. That full check must still run
 * often, because it also reads the size of the write-ahead log.
 */
const MAX_TRUST_MS = 2
/**
 * Two changes within one tick of the file system's clock get the same timestamp. So a timestamp is only trusted once it
 * has been stable for this long.
 */
const TICK_MS = 50

export class FolderStamp {
  readonly folder: string
  #stamp: Stats | undefined
  #firstSeenAt = 0
  #checkedAt = Number.NEGATIVE_INFINITY

  constructor(folder: string) {
    this.folder = folder
  }

  /**
   * Returns `true` if no file in the folder can have been deleted or replaced since this method last returned `false`.
   * After `false`, the caller must check the files themselves.
   */
  isUnchanged(): boolean {
    const now = performance.now()
    const isUnchanged = now - this.#checkedAt < MAX_TRUST_MS && this.#hasSameStamp()
    if (!isUnchanged) this.#checkedAt = now
    return isUnchanged
  }

  #hasSameStamp(): boolean {
    const stamp = statSync(this.folder, { throwIfNoEntry: false })
    // A timestamp in whole seconds suggests a file system whose clock ticks more slowly than `TICK_MS`. Two changes
    // could then get the same timestamp, so do not trust it.
    if (!stamp || stamp.ctimeMs % 1000 === 0) return false
    if (stamp.ctimeMs === this.#stamp?.ctimeMs && stamp.ino === this.#stamp.ino)
      return this.#checkedAt - this.#firstSeenAt > TICK_MS
    this.#stamp = stamp
    this.#firstSeenAt = performance.now()
    return false
  }
}
