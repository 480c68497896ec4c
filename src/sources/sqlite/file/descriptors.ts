/**
 * Helpers that inspect the open file descriptors of this process, across all threads, and their locks. The other files
 * of this folder use them to detect that a database file was deleted, or that another SQLite library in this process
 * has it open.
 *
 * The helpers find no descriptors on Windows, or if Node's `--permission` flag denies access to `/dev/fd`.
 */
import { closeSync, fstatSync, lstatSync, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs'

export const MAY_MISS = { throwIfNoEntry: false } as const

/** Returns the device and inode of the file that is currently at `path`, or `undefined` if there is none. */
export function fileAt(path: string): string | undefined {
  return path === ':memory:' ? undefined : identityOf(statSync(path, MAY_MISS))
}

export function identityOf(file: Stats | undefined): string | undefined {
  return file && `${file.dev}:${file.ino}`
}

export function allDescriptors(): number[] {
  try {
    return readdirSync('/dev/fd').map(Number)
  } catch {
    return []
  }
}

/** Returns the descriptors that this process has open for a file. `identity` comes from `fileAt`. */
export function descriptorsOf(
  identity: string | undefined,
  { isDeleted = false, among = identity === undefined ? [] : allDescriptors() } = {},
): number[] {
  return among.filter((descriptor) => {
    try {
      const file = fstatSync(descriptor)
      return (file.nlink === 0) === isDeleted && identityOf(file) === identity
    } catch {
      // The descriptor is closed by now, such as the one that was used to list `/dev/fd`.
      return false
    }
  })
}

/** Whether a descriptor was opened for writing. The mode of its entry in `/dev/fd` shows that. */
export function isWritable(descriptor: number): boolean {
  return ((lstatSync(`/dev/fd/${descriptor}`, MAY_MISS)?.mode ?? 0) & 0o200) !== 0
}

const listed = Buffer.alloc(1_024)

/**
 * Reads the file locks that were taken through one descriptor, from `/proc/self/fdinfo`. This only works on Linux. The
 * `fdinfo` file is kept open, because it is read for every commit.
 */
export class LockList implements Disposable {
  readonly descriptor: number
  readonly #list: number | undefined

  constructor(descriptor: number) {
    this.descriptor = descriptor
    try {
      this.#list = openSync(`/proc/self/fdinfo/${descriptor}`, 'r')
    } catch {}
  }

  /**
   * Returns the `fdinfo` text, which has a line such as `lock: 1: POSIX ADVISORY WRITE 4711 fe:00:42 120 120` for each
   * lock.
   */
  read(): string {
    if (this.#list === undefined) return ''
    try {
      return listed.toString('latin1', 0, readSync(this.#list, listed, 0, listed.length, 0))
    } catch {
      // The descriptor was closed.
      return ''
    }
  }

  [Symbol.dispose](): void {
    if (this.#list !== undefined) closeSync(this.#list)
  }
}

export function locksOf(descriptor: number): string {
  using list = new LockList(descriptor)
  return list.read()
}
