/**
 * Turns the errors of SQLite into those of this library.
 */
import { BackendError, BackendUnavailableError, MillraceError } from '../../contract/errors.js'

/** Describes a problem with a file, by the code of SQLite and its number (https://sqlite.org/rescode.html). */
const PROBLEMS: readonly (readonly [code: string, number: number, problem: string])[] = [
  ['SQLITE_PERM', 3, 'may not be accessed'],
  ['SQLITE_READONLY', 8, 'cannot be written to'],
  ['SQLITE_IOERR', 10, 'cannot be read or written'],
  ['SQLITE_CORRUPT', 11, 'is damaged'],
  ['SQLITE_FULL', 13, 'has no room left on its disk'],
  ['SQLITE_CANTOPEN', 14, 'cannot be opened'],
  ['SQLITE_NOTADB', 26, 'is not a SQLite database'],
]

/** Another connection holds the lock, or the caller uses this one. The statement changed nothing, and a later try may succeed. */
export function isBusy(error: unknown): boolean {
  if (isInTransaction(error)) return true
  return hasCode(error, 'SQLITE_BUSY', 5) || hasCode(error, 'SQLITE_LOCKED', 6) || isInUse(error)
}

/** The caller has begun a transaction on this connection. */
export function isInTransaction(error: unknown): boolean {
  return error instanceof Error && error.message.includes('within a transaction')
}

/** `BackendUnavailableError` if the database is locked, and otherwise `BackendError`. */
export function asBackendError(error: unknown, path: string): MillraceError {
  if (error instanceof MillraceError) return error
  if (isInTransaction(error))
    return new BackendUnavailableError(`${path} is in a transaction of its owner`, { cause: error })
  if (isBusy(error)) return new BackendUnavailableError(`${path} is locked by another connection`, { cause: error })
  const problem = PROBLEMS.find(([code, number]) => hasCode(error, code, number))?.[2] ?? 'cannot be used'
  const detail = error instanceof Error ? error.message : String(error)
  return new BackendError(`${path} ${problem}: ${detail}`, { cause: error })
}

/** The caller reads rows one by one, on a connection that it shares with us. */
function isInUse(error: unknown): boolean {
  return error instanceof TypeError && error.message.includes('busy executing')
}

/** better-sqlite3 gives the name of a code, `node:sqlite` its number. Either may be an extended code. */
function hasCode(error: unknown, name: string, number: number): boolean {
  const { code, errcode } = (error ?? {}) as { readonly code?: unknown; readonly errcode?: unknown }
  return typeof errcode === 'number' ? (errcode & 0xff) === number : typeof code === 'string' && code.startsWith(name)
}
