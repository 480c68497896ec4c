/**
 * The JSON format in which HTTP clients receive messages, and the opaque token with which they later ack, fail or
 * release a claimed message.
 */

import { asBuffer, storedJson } from '../contract/codecs/codec.ts'
import type { Claim } from '../contract/driver/driver.ts'
import { STEP, wantsReport } from '../contract/reserved/names.ts'
import { claimedAtOf } from '../contract/runtime/clock.ts'
import { type RetryFacts, retryFactsOf } from '../contract/settings/retries.ts'
import { integer, name } from '../contract/validation/check-options.ts'
import { expiryOfClaim } from '../engine/claim/attempts.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { withValues } from '../engine/store/stored-result.ts'
import { Refusal } from './errors.ts'

/**
 * The maximum length of a backend's claim token. Longer ones are refused, because on etcd a part of the token goes into
 * a key.
 */
const MAX_TOKEN_LENGTH = 1_024
/**
 * The values of the flag in an encoded claim token. `AWAITED` means that a caller waits for the message's outcome, and
 * `REPORTED` that the outcome must also be sent to a workflow run.
 */
const [REPORTED, AWAITED] = [1, 2]

/** The data that is needed to settle a claim. It is encoded in the client's token, so the server keeps no state. */
export type ClaimToken = Pick<Claim, 'id' | 'token' | 'attempt'> & {
  readonly isReported?: true
  /** A caller waits for the message's outcome. This is always set if `isReported` is. */
  readonly isAwaited?: true
  /** Present only if the message has a TTL, or if its schedule has a next occurrence. */
  readonly deadline?: Deadline
}

type Deadline = Omit<RetryFacts, 'isAwaited'> & { readonly claimedAt: number }

export function tokenOf(claim: Claim): ClaimToken {
  const { id, token, attempt } = claim
  const { isAwaited, nextSlotAt } = retryFactsOf(claim)
  return {
    id,
    token,
    attempt,
    ...(wantsReport(claim) && { isReported: true }),
    ...(isAwaited && { isAwaited }),
    ...deadlineOf([claimedAtOf(claim), expiryOfClaim(claim), nextSlotAt]),
  }
}

function deadlineOf(instants: readonly unknown[]): Pick<ClaimToken, 'deadline'> {
  const [claimedAt, expiresAt, nextSlotAt] = instants.map((at) => (Number.isFinite(at) ? (at as number) : undefined))
  if (claimedAt === undefined || (expiresAt ?? nextSlotAt) === undefined) return {}
  return { deadline: { claimedAt, expiresAt, nextSlotAt } }
}

export function encodeToken({ id, token, attempt, isReported, isAwaited, deadline }: ClaimToken): string {
  const flag = isReported ? REPORTED : isAwaited ? AWAITED : 0
  const rest = deadline ? [flag, deadline.claimedAt, deadline.expiresAt, deadline.nextSlotAt] : flag ? [flag] : []
  return Buffer.from(JSON.stringify([id, token, attempt, ...rest])).toString('base64url')
}

/** Decodes a client's token, and validates only its shape. The store decides whether the claim is still valid. */
export function decodeToken(encoded: string, field = 'token'): ClaimToken {
  try {
    const [id, token, attempt, flag, ...instants] = JSON.parse(Buffer.from(encoded, 'base64url').toString())
    name(id, 'id')
    integer(1)(attempt, 'attempt')
    const reported = flag === REPORTED && id.startsWith(STEP) && { isReported: true as const }
    const awaited = (reported || flag === AWAITED) && { isAwaited: true as const }
    if (typeof token === 'string' && token.length <= MAX_TOKEN_LENGTH)
      return { id, token, attempt, ...reported, ...awaited, ...deadlineOf(instants) }
  } catch {
    // Fall through, so that all invalid tokens get the same error. It does not quote the token, which may be an access
    // key that was sent by mistake.
  }
  throw new Refusal('INVALID_OPTION', `${field} must be the token of a delivery, whole and unchanged`)
}

export function showDelivery(open: OpenQueue<unknown>, claim: Claim): object {
  return { ...showMessage(open, claim), token: encodeToken(tokenOf(claim)) }
}

/**
 * Converts a message for a response, with its payload as stored. Decoding it would round numbers, and could produce a
 * value that is not JSON.
 */
export function showMessage(
  { codec }: OpenQueue<unknown>,
  { bytes, ...message }: { readonly bytes: Uint8Array },
): object {
  const payload = codec?.name === 'json' ? storedJson(bytes) : undefined
  return {
    headers: {},
    ...withValues(message, storedJson),
    ...(payload ? { payload } : { payloadBase64: asBuffer(bytes).toString('base64') }),
  }
}
