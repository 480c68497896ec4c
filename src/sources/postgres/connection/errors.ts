/**
 * Converts the errors of PostgreSQL, of connection poolers such as PgBouncer, and of the package `pg` to Millrace
 * errors. `Session` and `SessionPool` use it.
 *
 * Only the errors listed here are permanent (`BackendError`). Every other error becomes a `BackendUnavailableError`,
 * which the engine retries. Unknown errors count as temporary because a pooler may report an outage with any error
 * code.
 */
import { BackendError, BackendUnavailableError, MillraceError } from '../../../contract/errors/errors.ts'
import { BAD_IDENTITY, isBadIdentity } from '../../backend/tls-files.ts'

/**
 * An error from `pg`. Only an error that the server or a pooler has sent has a `severity`, and its `code` is then a
 * SQLSTATE.
 */
interface Failure extends Error {
  readonly severity?: string
  readonly code?: string
  readonly errors?: readonly Error[]
}

interface ConnectTarget {
  readonly name: string
  readonly hasWorked: boolean
  /** What is wrong with a TLS file that the URL names, if anything. */
  readonly tlsFlaw: string | undefined
}

/** The SQLSTATE classes that make a worker fail: a privilege, a table or a feature is missing. */
const BAD_SET_UP = /^(?:0A|3F|42)/
/**
 * The SQLSTATE classes that the data of a single row causes: a bad value, a constraint, a limit or a trigger. Only the
 * operation that writes that row fails.
 */
const BAD_ROW = /^(?:22|23|54|P0)/
/** The SQLSTATE classes of a login with a wrong setting, user, password or database. */
const BAD_LOGIN = /^(?:0A|22|28|3D|42|55P02)/
/**
 * Matches the errors of a wrong configuration by their text. That is needed because a pooler uses one code for all its
 * errors, and `pg`'s own errors have no code.
 */
const WRONG_TARGET = [
  /authentication failed|wrong password|^SASL/i,
  /no such (?:database|user)|tenant.*not found|endpoint.*not (?:specified|be found)|unsupported startup/i,
  /SSL.* required|connection is insecure|not support SSL|certificate/,
]
const UNKNOWN_AUTHORITY = /self.signed|unable to (?:verify|get)/

/**
 * The errors that were caused by the data of one row, such as a constraint violation. They are remembered here because
 * the SQLSTATE alone is ambiguous: a login with an invalid setting fails with the same codes.
 */
const badRows = new WeakSet<Error>()

/**
 * Converts the error of a failed statement: to `BackendUnavailableError` if the engine should retry, and otherwise to
 * `BackendError`.
 */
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
 * Converts the error of a failed attempt to connect. Before the first successful connection (`hasWorked`), a rejected
 * login means that the configuration is wrong. Afterwards it counts as temporary, because a password or a certificate
 * may be being rotated.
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

/** Whether the server has rejected only the statement, so that the session is still usable. */
export function isStatementError(error: unknown): boolean {
  return (error as { readonly cause?: Failure }).cause?.severity === 'ERROR' || isPermissionDenied(error)
}

/**
 * A no-op listener for the `'error'` events of pools and clients. Without a listener, such an event would crash the
 * process.
 */
export function ignore(): void {}

function codeOf(error: unknown): string | undefined {
  return (error as { readonly cause?: Failure }).cause?.code
}

function isOf(classes: RegExp, { code = '' }: Failure): boolean {
  return classes.test(code)
}

function unavailable(cause: Failure, server: string): BackendUnavailableError {
  // If a host has several addresses, Node throws an `AggregateError` with one error for each.
  const text = (cause.errors ?? [cause]).map(({ message }) => message).join(', ')
  return new BackendUnavailableError(`${server} ${cause.severity ? 'is unavailable' : 'cannot be reached'}: ${text}`, {
    cause,
  })
}
