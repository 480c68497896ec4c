/**
 * Payloads, tokens and errors as clients see them.
 */
import { json } from '../contract/codec.js'
import type { Claim } from '../contract/driver.js'
import { InvalidOptionError, MillraceError } from '../contract/errors.js'
import { integer, name, type Rule } from '../contract/options.js'
import { describeReason } from '../engine/reporting/describe.js'
import type { OpenQueue } from '../engine/store/open-queue.js'

/** The status of each code, without its prefix. All other errors are faults of the server. */
const STATUSES = {
  INVALID_OPTION: 400,
  PAYLOAD: 400,
  FORBIDDEN: 403,
  NOT_FOUND: 404,
  METHOD: 405,
  LEASE_LOST: 409,
  LIMIT: 413,
  SCHEMA: 422,
  QUEUE_FULL: 429,
  TOO_MANY_WAITERS: 429,
  UNSUPPORTED: 501,
  BACKEND_UNAVAILABLE: 503,
  SETTLEMENT_UNKNOWN: 503,
  CLOSED: 503,
}
const PREFIX = 'ERR_MILLRACE_'
/** No backend makes a longer token. On etcd a part of it goes into a key. */
const LONGEST_TOKEN = 1_024

export class Refusal extends MillraceError {
  readonly code: MillraceError['code']

  constructor(kind: keyof typeof STATUSES, message: string) {
    super(message)
    this.code = `${PREFIX}${kind}`
  }
}

/** Makes the reply for an error. A fault of the server becomes a warning, because its text may hold secrets. */
export function reportError(error: unknown): { status: number; body: { code: string; message: string } } {
  const code = error instanceof MillraceError ? error.code : `${PREFIX}INTERNAL`
  const status = (STATUSES as Record<string, number>)[code.slice(PREFIX.length)]
  if (status) return { status, body: { code, message: (error as Error).message } }
  process.emitWarning(`an HTTP request failed: ${describeReason(error)}`, {
    type: 'MillraceWarning',
    code: 'MILLRACE_HTTP',
  })
  return { status: 500, body: { code, message: 'the server has failed, and its log says why' } }
}

/** The parts of a claim that a settlement needs. The client keeps them, so the server need not. */
export type ClaimToken = Pick<Claim, 'id' | 'token' | 'attempt'>

export function encodeToken({ id, token, attempt }: ClaimToken): string {
  return Buffer.from(JSON.stringify([id, token, attempt])).toString('base64url')
}

/** Checks only the shape. The store decides whether the claim is live. */
export function decodeToken(encoded: string): ClaimToken {
  try {
    const [id, token, attempt] = JSON.parse(Buffer.from(encoded, 'base64url').toString())
    name(id, 'id')
    integer(1)(attempt, 'attempt')
    if (typeof token === 'string' && token.length <= LONGEST_TOKEN) return { id, token, attempt }
  } catch {
    // All bad tokens get the same error.
  }
  throw new InvalidOptionError('token', encoded, 'the token of a delivery')
}

export const text: Rule = (value, field) => {
  if (typeof value !== 'string') throw new InvalidOptionError(field, value, 'a string')
}

/** Node skips characters that are not base64, so it would store other bytes than the client meant. */
export const base64: Rule = (value, field) => {
  if (typeof value !== 'string' || Buffer.from(value, 'base64').toString('base64') !== value)
    throw new InvalidOptionError(field, value, 'base64 with padding')
}

/** Shows the stored payload of a message. The output of a schema or of another codec may not fit into JSON. */
export function showMessage(queue: OpenQueue<unknown>, { bytes, ...message }: { readonly bytes: Uint8Array }): object {
  try {
    if (queue.codec?.name === 'json') return { ...message, payload: json().decode(bytes) }
  } catch {
    // A listing shows bad bytes as they are.
  }
  return { ...message, payload: undefined, payloadBase64: Buffer.from(bytes).toString('base64') }
}
