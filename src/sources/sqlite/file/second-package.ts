/**
 * Keeps better-sqlite3 from a file that the program holds with `node:sqlite`. `second-copy.ts` notices that too, but only after both
 * have used the log, and so perhaps after the first write.
 *
 * A descriptor does not show which package has opened it. So each holder but a backend counts, if the program has loaded `node:sqlite`
 * and not better-sqlite3.
 * A backend shows itself to all threads by a descriptor of the file's folder. One of the file itself would drop its locks at a close.
 */
import { closeSync, openSync, realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import { BackendError } from '../../../contract/errors/errors.ts'
import { isLoadedByProgram } from '../database.ts'
import { descriptorsOf, fileAt } from './descriptors.ts'

/** The path for which this thread has opened each such descriptor. */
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

/** Shows that a backend uses the file with better-sqlite3, until the result is disposed. */
export function markAsHeld(path: string): Disposable | undefined {
  try {
    const mark = openSync(folderOf(path), 'r')
    marks.set(mark, path)
    return { [Symbol.dispose]: () => marks.delete(mark) && closeSync(mark) }
  } catch {
    // SQLite names a missing folder itself, and needs no right to read one.
    return undefined
  }
}

function folderOf(path: string): string {
  return dirname(fileAt(path) ? realpathSync(path) : path)
}
