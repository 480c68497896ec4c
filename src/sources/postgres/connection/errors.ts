/**
 * Turns the errors of PostgreSQL, of a pooler and of `pg` into those of this library.
 */
import { BackendError, BackendUnavailableError, MillraceError } from '../../../contract/errors.js'

/** Only an error from the server or a pooler has a `severity`. Its `code` is a SQLSTATE. */
interface Failure extends Error {
  readonly severity?: string
  readonly code?: string
  readonly errors?: readonly Error[]
}

/** The classes and codes of SQLSTATE after which another try may succeed. A server is read-only (25006) during a failover. */
const PASSING = /^(?:08|25P0[34]|25006|40|53|55P03|57|58)/
/** PgBouncer gives all its errors one code, and `pg` gives its own errors none. So only the text shows a wrong target. */
const WRONG_TARGET =
  /authentication failed|no such (?:database|user)|unsupported startup|SSL required|not support SSL|^SASL|certificate/
const UNKNOWN_AUTHORITY = /self.signed|unable to (?:verify|get)/

/** For a failed statement. Returns `BackendUnavailableError` if the engine should try again, and otherwise `BackendError`. */
export function asBackendError(error: unknown, server: string): MillraceError {
  if (error instanceof MillraceError) return error
  const cause = error as Failure
  const lasts = isRefusal(cause) || /statement pooling/.test(cause.message)
  return lasts ? new BackendError(`${server} refused: ${cause.message}`, { cause }) : unavailable(cause, server)
}

/**
 * For a failed attempt to connect. At first, a refused login shows a wrong target. After the target `hasWorked`, it shows a change
 * that passes, such as the rotation of a password or a certificate.
 */
export function asConnectError(error: unknown, server: string, hasWorked: boolean): MillraceError {
  if (error instanceof MillraceError) return error
  const cause = error as Failure
  if (hasWorked || !(isRefusal(cause) || WRONG_TARGET.test(cause.message))) return unavailable(cause, server)
  const advice = UNKNOWN_AUTHORITY.test(cause.message)
    ? '. Name the file of its authority with sslrootcert in the URL'
    : ''
  return new BackendError(`${server} cannot be used: ${cause.message}${advice}`, { cause })
}

export function isStatementTimeout(error: unknown): boolean {
  return codeOf(error) === '57014'
}

export function isPermissionDenied(error: unknown): error is Error {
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

function isRefusal({ severity, code = '' }: Failure): boolean {
  return severity !== undefined && !PASSING.test(code)
}

function unavailable(cause: Failure, server: string): BackendUnavailableError {
  // If a host has several addresses, each has an error of its own.
  const text = (cause.errors ?? [cause]).map(({ message }) => message).join(', ')
  return new BackendUnavailableError(`${server} ${cause.severity ? 'is unavailable' : 'cannot be reached'}: ${text}`, {
    cause,
  })
}
