/**
 * Classifies the errors of better-sqlite3 and `node:sqlite`, and converts them to Millrace errors with readable
 * messages. The rest of the SQLite backend uses it to decide whether to retry, to report an outage, or to fail.
 */
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { BackendError, BackendUnavailableError, MillraceError } from '../../contract/errors/errors.ts'
import { diskOf, ReserveError } from './file/disk.ts'

const NO_ROOM = 'has no room left on its disk'
/** The free disk space that SQLite needs even for a read, to create the WAL index (the `-shm` file). */
const MIN_FREE_BYTES = 32 * 1024

/** The message text for each SQLite result code, with the code's name and number (https://sqlite.org/rescode.html). */
const PROBLEMS: readonly (readonly [code: string, number: number, problem: string])[] = [
  ['SQLITE_PERM', 3, 'may not be accessed'],
  ['SQLITE_READONLY', 8, 'cannot be written to'],
  ['SQLITE_IOERR', 10, 'cannot be read or written'],
  ['SQLITE_CORRUPT', 11, 'is damaged'],
  ['SQLITE_FULL', 13, NO_ROOM],
  ['SQLITE_CANTOPEN', 14, 'cannot be opened'],
  ['SQLITE_NOTADB', 26, 'is not a SQLite database'],
]

/** The result codes of permanent errors. A retry fails the same way until someone repairs the file or the program. */
const PERMANENT: readonly (readonly [code: string, number: number])[] = [
  ['SQLITE_ERROR', 1],
  ['SQLITE_PERM', 3],
  ['SQLITE_CORRUPT', 11],
  ['SQLITE_TOOBIG', 18],
  ['SQLITE_CONSTRAINT', 19],
  ['SQLITE_MISMATCH', 20],
  ['SQLITE_MISUSE', 21],
  ['SQLITE_NOLFS', 22],
  ['SQLITE_AUTH', 23],
  ['SQLITE_RANGE', 25],
  ['SQLITE_NOTADB', 26],
]

interface Coded {
  readonly code?: unknown
  readonly errcode?: unknown
}

const passingErrors = new WeakSet<Error>()

/** Marks an error as transient, such as a full disk. See `asOutageIfPassing`. */
export function passing(error: BackendError): BackendError {
  passingErrors.add(error)
  return error
}

/**
 * Converts a transient error to `BackendUnavailableError`, which the engine retries. As a plain `BackendError`, a
 * failed claim would stop its consumer, and a failure to store a result would make a workflow step run again.
 */
export function asOutageIfPassing(error: MillraceError): MillraceError {
  return passingErrors.has(error) ? new BackendUnavailableError(error.message, { cause: error }) : error
}

/**
 * Whether a statement failed because another connection holds the lock, or because the user's code is busy on the same
 * connection (which happens with an in-memory database). The statement has changed nothing, and can be retried.
 */
export function isBusy(error: unknown): boolean {
  if (isInTransaction(error) || isInUse(error)) return true
  return hasCode(error, 'SQLITE_BUSY', 5) || hasCode(error, 'SQLITE_LOCKED', 6) || hasCode(error, 'SQLITE_PROTOCOL', 15)
}

/** Whether `BEGIN` failed because the user already has a transaction open on this connection. */
export function isInTransaction(error: unknown): boolean {
  return textOf(error).includes('within a transaction')
}

/**
 * Converts a SQLite error to `BackendUnavailableError` if the database is locked or busy, and to `BackendError`
 * otherwise.
 */
export function asBackendError(error: unknown, path: string): MillraceError {
  if (error instanceof MillraceError) return error
  if (isInTransaction(error))
    return new BackendUnavailableError(`${path} is busy with a transaction that your code opened`, { cause: error })
  if (isBusy(error)) return new BackendUnavailableError(`${path} is locked by another connection`, { cause: error })
  const refusal = new BackendError(`${path} ${problemOf(error, path)}: ${textOf(error)}`, { cause: error })
  return isLasting(error) ? refusal : passing(refusal)
}

function problemOf(error: unknown, path: string): string {
  if (error instanceof ReserveError) return NO_ROOM
  if (hasCode(error, 'SQLITE_CANTOPEN', 14) && !existsSync(dirname(path)))
    return 'cannot be opened, because its directory does not exist'
  // A full disk can also appear as `IOERR` or `CANTOPEN`, when SQLite fails to create the write-ahead log or its index.
  const mayBeFull = isFull(error) || hasCode(error, 'SQLITE_IOERR', 10) || hasCode(error, 'SQLITE_CANTOPEN', 14)
  const disk = mayBeFull && path !== ':memory:' ? diskOf(dirname(path)) : undefined
  if (disk && disk.freeBytes < MIN_FREE_BYTES)
    return `${NO_ROOM}, not even to delete messages. Free some space on that disk`
  return PROBLEMS.find(([code, number]) => hasCode(error, code, number))?.[2] ?? 'cannot be used'
}

export function isFull(error: unknown): boolean {
  return hasCode(error, 'SQLITE_FULL', 13)
}

function isLasting(error: unknown): boolean {
  const { code, errcode } = (error ?? {}) as Coded
  // Match only the plain `SQLITE_READONLY`. Its extended codes describe temporary states, such as a recovery of the
  // log.
  if (code === 'SQLITE_READONLY' || errcode === 8) return true
  // A `SyntaxError` means that a row has corrupt JSON. "is not open" means that the user has closed the shared
  // database.
  if (error instanceof SyntaxError || textOf(error).endsWith('is not open')) return true
  return PERMANENT.some(([name, number]) => hasCode(error, name, number))
}

/**
 * Whether the connection that the backend shares with the user is busy, because the user's code is iterating over the
 * rows of a query.
 */
function isInUse(error: unknown): boolean {
  return textOf(error).includes('busy executing')
}

/**
 * Returns the message of an error. It avoids `instanceof Error`, because under Jest the errors of Node's modules come
 * from another realm.
 */
export function textOf(error: unknown): string {
  return String((error as Error | undefined)?.message ?? error)
}

/**
 * Whether an error has the given result code, or an extended code of it. better-sqlite3 reports the code's name, and
 * `node:sqlite` its number.
 */
function hasCode(error: unknown, name: string, number: number): boolean {
  const { code, errcode } = (error ?? {}) as Coded
  return typeof errcode === 'number' ? (errcode & 0xff) === number : typeof code === 'string' && code.startsWith(name)
}
