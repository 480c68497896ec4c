/**
 * Acks a message with a result.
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

/** Throws or rejects if the result cannot be stored. The claim is then still held. */
export function ackWith(held: HeldClaim, result: unknown, mark?: Mark): Promise<Settlement> {
  if (held instanceof PartClaim) return held.ackWith(result)
  const ack = ackCommand(held, result, mark)
  return typeof ack === 'function' ? held.settleAfter(() => outlastCodecOutage(held, ack)) : held.settle(ack)
}

/** Acks with the result. If that cannot be stored, acks all the same, and the outcome says why the result is missing. */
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

/** Acks, and stores why the result is missing. */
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

/** Whether another process waits for the result of the handler. */
export function isAwaited({ claim }: HeldClaim): boolean {
  return isRequest(claim.id) || wantsReport(claim)
}

/** Returns a function if the result needs the codec, which may be async. */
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
    // The codec `bytes()` can still hold the result of a workflow's step.
    const { codec } = queue.options
    if (!codec || !wantsReport(held.claim) || !(error instanceof PayloadError)) throw error
    return async () => {
      const bytes = await encodeExactly(codec, result)
      if (!bytes) throw error
      return { kind: 'ack', report: { state: 'done', ...wrapEncoded(codec.name, bytes) } }
    }
  }
}

/** Prepares a settlement again while a codec is unavailable. A release would repeat the work that the handler has done. */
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
