/**
 * Looks at the open files of this process, in all its threads. It finds none on Windows, or if `--permission` hides `/dev/fd`.
 */
import { closeSync, fstatSync, lstatSync, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs'

export const MAY_MISS = { throwIfNoEntry: false } as const

/** Identifies the file that is at a path now. */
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

/** The descriptors that this process has of a file. */
export function descriptorsOf(
  identity: string | undefined,
  { isDeleted = false, among = identity === undefined ? [] : allDescriptors() } = {},
): number[] {
  return among.filter((descriptor) => {
    try {
      const file = fstatSync(descriptor)
      return (file.nlink === 0) === isDeleted && identityOf(file) === identity
    } catch {
      // The listing had a descriptor of its own.
      return false
    }
  })
}

/** The entry of a descriptor has the rights with which its file was opened. */
export function isWritable(descriptor: number): boolean {
  return ((lstatSync(`/dev/fd/${descriptor}`, MAY_MISS)?.mode ?? 0) & 0o200) !== 0
}

const listed = Buffer.alloc(1_024)

/** The locks that were taken through a descriptor. Only Linux lists them. The list stays open, because each commit reads it. */
export class LockList implements Disposable {
  readonly descriptor: number
  readonly #list: number | undefined

  constructor(descriptor: number) {
    this.descriptor = descriptor
    try {
      this.#list = openSync(`/proc/self/fdinfo/${descriptor}`, 'r')
    } catch {}
  }

  /** Has a line such as `lock: 1: POSIX ADVISORY WRITE 4711 fe:00:42 120 120` for each lock. */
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
