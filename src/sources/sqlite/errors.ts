/**
 * Turns the errors of SQLite into those of this library.
 */
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { BackendError, BackendUnavailableError, MillraceError } from '../../contract/errors/errors.ts'
import { diskOf, ReserveError } from './file/disk.ts'

const NO_ROOM = 'has no room left on its disk'
/** Even a read needs so much for the index of the log. */
const MIN_FREE_BYTES = 32 * 1024

/** Describes a problem with a file, by the code of SQLite and its number (https://sqlite.org/rescode.html). */
const PROBLEMS: readonly (readonly [code: string, number: number, problem: string])[] = [
  ['SQLITE_PERM', 3, 'may not be accessed'],
  ['SQLITE_READONLY', 8, 'cannot be written to'],
  ['SQLITE_IOERR', 10, 'cannot be read or written'],
  ['SQLITE_CORRUPT', 11, 'is damaged'],
  ['SQLITE_FULL', 13, NO_ROOM],
  ['SQLITE_CANTOPEN', 14, 'cannot be opened'],
  ['SQLITE_NOTADB', 26, 'is not a SQLite database'],
]

/** The codes with which a repeat fails in the same way, until a person repairs the file or the program. */
const LASTING: readonly (readonly [code: string, number: number])[] = [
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

/** Marks a refusal that may pass, such as a full disk. */
export function passing(error: BackendError): BackendError {
  passingErrors.add(error)
  return error
}

/**
 * Turns a refusal that may pass into an outage, which the engine waits out. Otherwise a refused claim would end its consumer, and a refused
 * result would make its step run again.
 */
export function asOutageIfPassing(error: MillraceError): MillraceError {
  return passingErrors.has(error) ? new BackendUnavailableError(error.message, { cause: error }) : error
}

/** Another connection holds the lock, or the caller uses this one. The statement changed nothing, and a later try may succeed. */
export function isBusy(error: unknown): boolean {
  if (isInTransaction(error) || isInUse(error)) return true
  return hasCode(error, 'SQLITE_BUSY', 5) || hasCode(error, 'SQLITE_LOCKED', 6) || hasCode(error, 'SQLITE_PROTOCOL', 15)
}

/** The caller has begun a transaction on this connection. */
export function isInTransaction(error: unknown): boolean {
  return textOf(error).includes('within a transaction')
}

/** `BackendUnavailableError` if the database is locked, and otherwise `BackendError`. */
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
  // SQLite reports a full disk in these ways too, if it cannot make the log or its index.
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
  // The extended codes of `SQLITE_READONLY` describe a moment, such as the recovery of the log.
  if (code === 'SQLITE_READONLY' || errcode === 8) return true
  // A row is damaged, or the caller has closed the database that it shares with us.
  if (error instanceof SyntaxError || textOf(error).endsWith('is not open')) return true
  return LASTING.some(([name, number]) => hasCode(error, name, number))
}

/** The caller reads rows one by one, on a connection that it shares with us. */
function isInUse(error: unknown): boolean {
  return textOf(error).includes('busy executing')
}

/** Asks for no class, because under Jest the errors of Node's own modules belong to another realm. */
export function textOf(error: unknown): string {
  return String((error as Error | undefined)?.message ?? error)
}

/** better-sqlite3 gives the name of a code, `node:sqlite` its number. Either may be an extended code. */
function hasCode(error: unknown, name: string, number: number): boolean {
  const { code, errcode } = (error ?? {}) as Coded
  return typeof errcode === 'number' ? (errcode & 0xff) === number : typeof code === 'string' && code.startsWith(name)
}
