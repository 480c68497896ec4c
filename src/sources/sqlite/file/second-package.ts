/**
 * Keeps better-sqlite3 from a file that the program holds with `node:sqlite`. POSIX locks belong to a process, so two copies of SQLite in
 * one process ignore each other's locks, and lose commits. The locks of Windows belong to a handle.
 *
 * A descriptor does not show which package has opened it. So each holder but a backend counts, if the program has loaded `node:sqlite`.
 */
import { BackendError } from '../../../contract/errors.js'
import { fileAt, isOpenInProcess } from './open-files.js'

/** For each file, how many backends have it open with better-sqlite3. */
const holders = new Map<string | undefined, number>()

export function refuseSecondPackage(path: string): void {
  const loaded: string[] | undefined = Reflect.get(process, 'moduleLoadList')
  const file = loaded?.includes('NativeModule sqlite') ? fileAt(path) : undefined
  if (file === undefined || holders.has(file) || !isOpenInProcess(file)) return
  throw new BackendError(
    `this program has opened ${path} itself. If node:sqlite and better-sqlite3 both open a file, commits get lost. ` +
      'Pass your connection instead of the path: sqliteBackend(db)',
  )
}

/** Notes that a backend has opened the file with better-sqlite3. Returns the function that notes its close. */
export function noteHolder(path: string): () => void {
  const file = fileAt(path)
  holders.set(file, (holders.get(file) ?? 0) + 1)
  return () => {
    const others = (holders.get(file) ?? 0) - 1
    if (others > 0) holders.set(file, others)
    else holders.delete(file)
  }
}
