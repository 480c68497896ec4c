/**
 * Messages and tokens as clients see them.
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

/** No backend makes a longer token. On etcd a part of it goes into a key. */
const MAX_TOKEN_LENGTH = 1_024
/** The flags that follow the attempt in a token. */
const [REPORTED, AWAITED] = [1, 2]

/** The parts of a claim that a settlement needs. The client keeps them, so the server need not. */
export type ClaimToken = Pick<Claim, 'id' | 'token' | 'attempt'> & {
  readonly isReported?: true
  /** Something waits for the message. That holds for each reported one. */
  readonly isAwaited?: true
  /** Only for a message with a time to live or a next slot. */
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

/** Checks only the shape. The store decides whether the claim is live. */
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
    // All bad tokens get the same error. It shows none, because a client may have sent its key by mistake.
  }
  throw new Refusal('INVALID_OPTION', `${field} must be the token of a delivery, whole and unchanged`)
}

export function showDelivery(open: OpenQueue<unknown>, claim: Claim): object {
  return { ...showMessage(open, claim), token: encodeToken(tokenOf(claim)) }
}

/** Shows a message with its payload as it is stored. A decode would round numbers, and may give a value that is no JSON. */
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
