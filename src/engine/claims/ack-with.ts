/**
 * Acks a message with a result. A result is JSON, but that of a workflow's step may also pass through the codec of its queue.
 */
import { isDeepStrictEqual } from 'node:util'
import type { AsyncCodec } from '../../contract/codec.js'
import type { Settlement } from '../../contract/delivery.js'
import { PayloadError } from '../../contract/errors.js'
import { wantsReport } from '../../contract/names.js'
import type { OpenQueue } from '../store/open-queue.js'
import { encodeResult, wrapEncoded } from '../store/stored-result.js'
import type { Command } from './commands.js'
import type { HeldClaim } from './held-claim.js'

/** Throws or rejects if the result cannot be stored. The claim is then still held. */
export function ackWith(held: HeldClaim, result: unknown): Promise<Settlement> {
  const ack = ackCommand(held, result)
  return typeof ack === 'function' ? held.settleAfter(ack) : held.settle(ack)
}

/** Returns a function if the result needs the codec, which may be async. */
export function ackCommand(held: HeldClaim, result: unknown): Command | (() => Promise<Command>) {
  try {
    return { kind: 'ack', result: encodeResult(result) }
  } catch (error) {
    const { codec } = (held.queue as OpenQueue<unknown>).options
    if (!codec || !wantsReport(held.claim) || !(error instanceof PayloadError)) throw error
    return async () => {
      const bytes = await encodeExactly(codec, result).catch(() => undefined)
      if (!bytes) throw error
      return { kind: 'ack', report: { state: 'done', ...wrapEncoded(codec.name, bytes) } }
    }
  }
}

/** The codec was written for the payloads of its queue, and may change a result without an error. */
async function encodeExactly(codec: AsyncCodec<unknown>, result: unknown): Promise<Uint8Array | undefined> {
  const bytes = await codec.encode(result)
  return isDeepStrictEqual(await codec.decode(bytes), result) ? bytes : undefined
}
