/**
 * Classifies the errors of etcd and its gRPC client by their text, and converts them to Millrace errors.
 *
 * A `BackendError` stops a consumer, so only the errors listed here as permanent become one. Any unknown error counts
 * as an outage and is retried. The texts come from `rpctypes/error.go` in etcd 3.4 to 3.6, and from grpc-js.
 */
import { BackendError, BackendUnavailableError, MillraceError } from '../../../contract/errors/errors.ts'

const NO_SPACE = /database space exceeded/
const LEASE_GONE = /requested lease not found/
const NO_ACCESS = /(?:etcdserver|auth): (?:authentication failed|permission denied|user name is empty)/
const BAD_REQUEST = /request is too large|message larger than max|too many operations|duplicate key|too large lease TTL/
const PERMANENT = [NO_SPACE, LEASE_GONE, NO_ACCESS, BAD_REQUEST]

/**
 * Errors that a new login may fix: the token has expired, predates a change to a user or role, or is missing because
 * authentication used to be off. Early 3.4 releases report an expired token on a watch as "permission denied".
 */
const STALE_TOKEN =
  /invalid auth token|revision (?:of auth store|in header) is old|user name is empty|permission denied/

/** Extracts the cause of a connection failure from gRPC's error message. */
const LAST_ERROR = /Last error: (?:Error: )?(.+?)\. Resolution note/

/**
 * Converts an error to `BackendError` if etcd would reject the same call again, and to `BackendUnavailableError`
 * otherwise.
 */
export function asBackendError(error: unknown, server: string): MillraceError {
  if (error instanceof MillraceError) return error
  const message = textOf(error)
  // Copy only the text: errors of gRPC carry the metadata of the call, with its authentication token.
  const cause = Object.assign(new Error(message), { name: error instanceof Error ? error.name : 'Error' })
  if (isLasting(error)) return new BackendError(`${server} refused: ${message}`, { cause })
  const [, why = message] = LAST_ERROR.exec(message) ?? []
  return new BackendUnavailableError(`${server} cannot be reached: ${why}`, { cause })
}

export function isLasting(error: unknown): boolean {
  return PERMANENT.some((text) => text.test(textOf(error)))
}

/** Whether the server has used up its storage quota. */
export function isOutOfSpace(error: unknown): boolean {
  return NO_SPACE.test(textOf(error))
}

/** Whether a call failed because its lease has expired or was revoked. */
export function isLeaseGone(error: unknown): boolean {
  return LEASE_GONE.test(textOf(error))
}

export function isStaleToken(error: unknown): boolean {
  return STALE_TOKEN.test(textOf(error))
}

export function isDenied(error: unknown): boolean {
  return textOf(error).includes('permission denied')
}

export function isAuthOff(error: unknown): boolean {
  return textOf(error).includes('authentication is not enabled')
}

export function isTimeout(error: unknown): boolean {
  return textOf(error).includes('DEADLINE_EXCEEDED')
}

/** Whether a call has timed out before it had a connection. */
export function isUnconnected(error: unknown): boolean {
  return /waiting for (?:LB pick|name resolution)/i.test(textOf(error))
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
