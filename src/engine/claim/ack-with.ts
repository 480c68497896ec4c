/**
 * Encodes a handler's result, and acks the message with it. Also handles results that cannot be stored, and codecs that
 * are temporarily unavailable. `delivery.ack(result)` and `step/handler-work.ts` call it.
 */

import type { Settlement } from '../../contract/api/delivery.ts'
import { codecOutageMsOf } from '../../contract/codecs/codec-calls.ts'
import { PayloadError } from '../../contract/errors/errors.ts'
import { isRequest, wantsReport } from '../../contract/reserved/names.ts'
import { waitAtMost } from '../../contract/runtime/clock.ts'
import {
  encodeExactly,
  encodeResult,
  encodeResultBy,
  encodeResultError,
  markForHistory,
  wrapEncoded,
} from '../store/stored-result.ts'
import type { Command } from './commands.ts'
import { endedWithClaim } from './end-signal.ts'
import type { HeldClaim } from './held-claim.ts'
import { PartClaim } from './part-claim.ts'
import { keyOf } from './place.ts'

type Mark = (stored: Uint8Array) => Uint8Array

/** Acks with a result. Throws or rejects if the result cannot be stored, in which case the claim stays unsettled. */
export function ackWith(held: HeldClaim, result: unknown, mark?: Mark): Promise<Settlement> {
  if (held instanceof PartClaim) return held.ackWith(result)
  const ack = ackCommand(held, result, mark)
  return typeof ack === 'function' ? held.settleAfter(() => outlastCodecOutage(held, ack)) : held.settle(ack)
}

/** Acks with a result. If the result cannot be stored, acks anyway, and stores the error in place of the result. */
export async function ackWithResult(
  held: HeldClaim,
  value: unknown,
  result: { readonly isWanted: boolean },
): Promise<unknown> {
  try {
    return await ackWith(held, value, result.isWanted ? undefined : markForHistory)
  } catch (error) {
    if (!held.isHeld) throw error
    return ackWithoutResult(held, error, result)
  }
}

/** Acks a message whose result could not be stored, and stores `error` in place of the result. */
export function ackWithoutResult(
  held: HeldClaim,
  error: unknown,
  result: { readonly isWanted: boolean },
): Promise<unknown> {
  const { id, attempt } = held.claim
  if (result.isWanted)
    held.reporter.onFailed({ ...keyOf(held), id, attempt, error, next: 'none', delayMs: 0 }, held.payload)
  return held.settle({ kind: 'ack', result: encodeResultError(error) })
}

/**
 * Whether someone is waiting for the handler's result: the message comes from `queue.request()`, or a step of a
 * workflow.
 */
export function isAwaited({ claim }: HeldClaim): boolean {
  return isRequest(claim.id) || wantsReport(claim)
}

/**
 * Builds the ack command for a result. If the result needs a codec, which may be async, returns a function that builds
 * it.
 */
export function ackCommand(
  held: HeldClaim,
  result: unknown,
  mark: Mark = (stored) => stored,
): Command | (() => Promise<Command>) {
  const { queue } = held
  if (queue.codecOfResults) return async () => ({ kind: 'ack', result: mark(await encodeResultBy(queue, result)) })
  try {
    return { kind: 'ack', result: mark(encodeResult(result)) }
  } catch (error) {
    // The result is not valid JSON. For a workflow step, try the queue's own codec, such as `bytes()`, before failing.
    const { codec } = queue.options
    if (!codec || !wantsReport(held.claim) || !(error instanceof PayloadError)) throw error
    return async () => {
      const bytes = await encodeExactly(codec, result)
      if (!bytes) throw error
      return { kind: 'ack', report: { state: 'done', ...wrapEncoded(codec.name, bytes) } }
    }
  }
}

/**
 * Calls `prepare`, which encodes data with a codec, and retries it while that codec is temporarily unavailable.
 * Returning the message to its queue instead would repeat the handler's work.
 */
export async function outlastCodecOutage(held: HeldClaim, prepare: () => Promise<Command>): Promise<Command> {
  while (held.isHeld) {
    try {
      return await prepare()
    } catch (error) {
      const delayMs = codecOutageMsOf(error)
      if (delayMs === undefined) throw error
      held.reporter.emit({ type: 'codec-unavailable', id: held.claim.id, error, delayMs })
      await waitAtMost(held.queue.clock, delayMs, held.whenOver())
    }
  }
  throw endedWithClaim()
}
