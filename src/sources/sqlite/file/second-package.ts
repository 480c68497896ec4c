/**
 * Prevents the backend from opening a file with better-sqlite3 while the application has it open with `node:sqlite`,
 * which would lose commits. `Connection` runs this check before it opens the file. `second-copy.ts` detects the same
 * problem, but possibly only after the first write.
 *
 * The check looks for an open file descriptor of the database, but a descriptor does not show which package opened it.
 * So it counts as a conflict only if the application has loaded `node:sqlite` and not better-sqlite3, and no other
 * Millrace backend is using the file.
 *
 * To show all threads that it is using the file, a backend keeps a descriptor of the file's folder open. A descriptor
 * of the file itself would be unsafe, because closing it would release SQLite's locks.
 */
import { closeSync, openSync, realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import { BackendError } from '../../../contract/errors/errors.ts'
import { isLoadedByProgram } from '../database.ts'
import { descriptorsOf, fileAt } from './descriptors.ts'

/** Maps each folder descriptor that `markAsHeld` has opened in this thread to the path of its database. */
const marks = new Map<number, string>()

export function refuseSecondPackage(path: string): void {
  const loaded: string[] | undefined = Reflect.get(process, 'moduleLoadList')
  const file = loaded?.includes('NativeModule sqlite') ? fileAt(path) : undefined
  if (file === undefined || isLoadedByProgram() || descriptorsOf(file).length === 0) return
  if (descriptorsOf(fileAt(folderOf(path))).some((mark) => fileAt(marks.get(mark) ?? path) === file)) return
  throw new BackendError(
    `this program has opened ${path} itself. If node:sqlite and better-sqlite3 both open a file, commits get lost. ` +
      'Pass your connection instead of the path: sqliteBackend(db)',
  )
}

/** Announces that a backend is using the file through better-sqlite3, until the returned value is disposed. */
export function markAsHeld(path: string): Disposable | undefined {
  try {
    const mark = openSync(folderOf(path), 'r')
    marks.set(mark, path)
    return { [Symbol.dispose]: () => marks.delete(mark) && closeSync(mark) }
  } catch {
    // Ignore the error. SQLite reports a missing folder itself, and can work in a folder without read permission.
    return undefined
  }
}

function folderOf(path: string): string {
  return dirname(fileAt(path) ? realpathSync(path) : path)
}
