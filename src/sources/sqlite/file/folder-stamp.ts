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
 * The shortcut applies for at most this long after a full check of the files. The full check also reads the size of the
 * log.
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
   * Returns `true` if the folder's files are certainly the same as when this method last returned `false`. After
   * `false`, the caller must check the files themselves.
   */
  isUnchanged(): boolean {
    const now = performance.now()
    const isUnchanged = now - this.#checkedAt < MAX_TRUST_MS && this.#hasSameStamp()
    if (!isUnchanged) this.#checkedAt = now
    return isUnchanged
  }

  #hasSameStamp(): boolean {
    const stamp = statSync(this.folder, { throwIfNoEntry: false })
    // Do not trust a timestamp in whole seconds, because that file system's tick is longer than `TICK_MS`.
    if (!stamp || stamp.ctimeMs % 1000 === 0) return false
    if (stamp.ctimeMs === this.#stamp?.ctimeMs && stamp.ino === this.#stamp.ino)
      return this.#checkedAt - this.#firstSeenAt > TICK_MS
    this.#stamp = stamp
    this.#firstSeenAt = performance.now()
    return false
  }
}
