/**
 * Turns the errors of PostgreSQL, of a pooler and of `pg` into those of this library.
 *
 * Only the errors that this file lists are refusals. Each other error counts as an outage, because a pooler may send any code.
 */
import { BackendError, BackendUnavailableError, MillraceError } from '../../../contract/errors/errors.ts'
import { BAD_IDENTITY, isBadIdentity } from '../../backend/tls-files.ts'

/** Only an error from the server or a pooler has a `severity`. Its `code` is a SQLSTATE. */
interface Failure extends Error {
  readonly severity?: string
  readonly code?: string
  readonly errors?: readonly Error[]
}

interface ConnectTarget {
  readonly name: string
  readonly hasWorked: boolean
  /** Why a file that the URL names for TLS cannot work. */
  readonly tlsFlaw: string | undefined
}

/** The classes of SQLSTATE that end a worker: a right, a table or a feature is missing. */
const BAD_SET_UP = /^(?:0A|3F|42)/
/** The classes that fail only the call with the row: a bad value, a constraint, a limit, a trigger. */
const BAD_ROW = /^(?:22|23|54|P0)/
/** The classes of a login with a wrong setting, user, password or database. */
const BAD_LOGIN = /^(?:0A|22|28|3D|42|55P02)/
/** A pooler gives all its errors one code, and `pg` gives its own errors none. So only the text shows a wrong target. */
const WRONG_TARGET = [
  /authentication failed|wrong password|^SASL/i,
  /no such (?:database|user)|tenant.*not found|endpoint.*not (?:specified|be found)|unsupported startup/i,
  /SSL.* required|connection is insecure|not support SSL|certificate/,
]
const UNKNOWN_AUTHORITY = /self.signed|unable to (?:verify|get)/

/** The code alone does not tell, because a login with a bad setting has such a code too. */
const badRows = new WeakSet<Error>()

/** For a failed statement. Returns `BackendUnavailableError` if the engine should try again, and otherwise `BackendError`. */
export function asBackendError(error: unknown, server: string): MillraceError {
  if (error instanceof MillraceError) return error
  const cause = error as Failure
  const lasts = isOf(BAD_SET_UP, cause) || isOf(BAD_ROW, cause) || /statement pooling/.test(cause.message)
  if (!lasts) return unavailable(cause, server)
  const refusal = new BackendError(`${server} refused: ${cause.message}`, { cause })
  if (isOf(BAD_ROW, cause)) badRows.add(refusal)
  return refusal
}

/**
 * For a failed attempt to connect. At first, a refused login shows a wrong target. After the target `hasWorked`, it shows a change
 * that passes, such as the rotation of a password or a certificate.
 */
export function asConnectError(error: unknown, { name, hasWorked, tlsFlaw }: ConnectTarget): MillraceError {
  if (error instanceof MillraceError) return error
  const cause = error as Failure
  const message = isBadIdentity(cause) ? `${BAD_IDENTITY}: ${cause.message}` : cause.message
  const isWrong = isOf(BAD_LOGIN, cause) || WRONG_TARGET.some((text) => text.test(message))
  if (hasWorked || !isWrong) return unavailable(cause, name)
  const sentences = [`${name} cannot be used: ${message}`]
  if (UNKNOWN_AUTHORITY.test(message))
    sentences.push('Set sslrootcert in the URL to the file with the CA certificate of the server')
  if (tlsFlaw && message.includes('certificate')) sentences.push(`The URL ${tlsFlaw}`)
  return new BackendError(sentences.join('. '), { cause })
}

export function isBadSetUp(error: unknown): boolean {
  return error instanceof BackendError && BAD_SET_UP.test(codeOf(error) ?? '')
}

export function isBadRow(error: unknown): error is BackendError {
  return badRows.has(error as Error)
}

export function isStatementTimeout(error: unknown): boolean {
  return codeOf(error) === '57014'
}

export function isPermissionDenied(error: unknown): boolean {
  return codeOf(error) === '42501'
}

/** Whether the server has failed a statement, and keeps the session. */
export function isStatementError(error: unknown): boolean {
  return (error as { readonly cause?: Failure }).cause?.severity === 'ERROR' || isPermissionDenied(error)
}

/** Pools and clients also emit their errors. Without a listener, Node would end the process. */
export function ignore(): void {}

function codeOf(error: unknown): string | undefined {
  return (error as { readonly cause?: Failure }).cause?.code
}

function isOf(classes: RegExp, { code = '' }: Failure): boolean {
  return classes.test(code)
}

function unavailable(cause: Failure, server: string): BackendUnavailableError {
  // If a host has several addresses, each has an error of its own.
  const text = (cause.errors ?? [cause]).map(({ message }) => message).join(', ')
  return new BackendUnavailableError(`${server} ${cause.severity ? 'is unavailable' : 'cannot be reached'}: ${text}`, {
    cause,
  })
}
