/**
 * Lets a busy connection check its three files with one `stat`. To delete, rename or replace a file changes the time stamp of
 * its folder, and to write to the file does not.
 */
import { type Stats, statSync } from 'node:fs'
import { performance } from 'node:perf_hooks'

/** The files themselves get a check at least so often, which also reads the size of the log. */
const MAX_TRUST_MS = 2
/** Two changes within one tick of the file system's clock get the same stamp. So a stamp counts only after this time. */
const TICK_MS = 50

export class FolderStamp {
  readonly folder: string
  #stamp: Stats | undefined
  #firstSeenAt = 0
  #checkedAt = Number.NEGATIVE_INFINITY

  constructor(folder: string) {
    this.folder = folder
  }

  /** Whether the folder has the same files as at the last answer `false`. After that answer, the caller must check the files. */
  isUnchanged(): boolean {
    const now = performance.now()
    const isUnchanged = now - this.#checkedAt < MAX_TRUST_MS && this.#hasSameStamp()
    if (!isUnchanged) this.#checkedAt = now
    return isUnchanged
  }

  #hasSameStamp(): boolean {
    const stamp = statSync(this.folder, { throwIfNoEntry: false })
    // A file system that counts whole seconds has a longer tick.
    if (!stamp || stamp.ctimeMs % 1000 === 0) return false
    if (stamp.ctimeMs === this.#stamp?.ctimeMs && stamp.ino === this.#stamp.ino)
      return this.#checkedAt - this.#firstSeenAt > TICK_MS
    this.#stamp = stamp
    this.#firstSeenAt = performance.now()
    return false
  }
}
