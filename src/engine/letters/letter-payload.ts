/**
 * Chooses the form in which a payload is stored when its message moves to another queue: the value after the source
 * queue's `schema` has converted it (the schema's output), the value before that (the schema's input), or the raw
 * stored bytes. `deadLetter({ to })` uses it through `forward.ts`, and `toQueue` uses it too.
 *
 * A dead letter is built from the stored bytes whenever possible, because the failed handler may have mutated its
 * payload.
 */

import type { ForwardTarget } from '../../contract/api/queue.ts'
import { type AsyncCodec, Encoded, json } from '../../contract/codecs/codec.ts'
import { asBytes, decodeBy, encodeBy, unlessRefused } from '../../contract/codecs/codec-calls.ts'
import { TRANSFORMED } from '../../contract/reserved/origin.ts'
import { endSignalOf } from '../claim/end-signal.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { decode, Unchecked, validate } from '../store/messages.ts'
import { type OpenQueue, openQueueOf } from '../store/open-queue.ts'
import { asStored } from './as-stored.ts'
import { codecOf, markOfEncoded, markOfKept, read } from './letter-format.ts'
import { isAlike } from './payload-walks.ts'

export interface LetterPayload {
  readonly payload: unknown
  /**
   * A header value that says how the payload was converted, so that the dead letter can later be sent back to its
   * original queue. `contract/reserved/origin.ts` defines the values.
   */
  readonly mark?: string | undefined
}

/**
 * Returns the payload as the handler received it, which is the output of the queue's schema. Returns the schema's input
 * instead if the target queue's schema would convert that output a second time (see `needsInput`).
 */
export async function outputOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const { schema } = held.queue.options
  if (!schema) return inputOf(held, to)
  const home = held.queue as OpenQueue<unknown>
  const output = await unlessRefused(async () => ({ value: await decode(home, held.claim.bytes) }))
  // A schema that looks values up, for example in a database, may now reject a payload that it accepted earlier. In
  // that case, fall back to the handler's copy.
  const payload: unknown = await asStored(held, to, output ? output.value : held.payload)
  if (payload instanceof Encoded) return { payload }
  if (!output) return { payload, mark: TRANSFORMED }
  const target = openQueueOf<unknown>(to)
  const returnsUnchanged = async () => {
    const letter = await passThrough(target?.codec, codecOf(held.queue), output.value)
    return isAlike(await decode(home, await encodeBy(codecOf(held.queue), letter)), output.value)
  }
  if (await unlessRefused(returnsUnchanged)) return encodedBy(target?.codec, held, payload)
  return (await needsInput(held, to)) ? inputOf(held, to) : { payload, mark: TRANSFORMED }
}

/**
 * Whether the target queue must get the payload as it was before the source queue's schema converted it (the input).
 * That is so if the target's own schema would convert the result (the output) a second time. Returns `false` if the
 * target's schema expects the output, which means that it rejects the input, or leaves the output unchanged.
 */
async function needsInput(held: HeldClaim, to: ForwardTarget<never>): Promise<boolean> {
  const schema = openQueueOf<unknown>(to)?.options.schema
  if (!schema) return false
  // Decode afresh for each use, because a schema may mutate its input.
  const input = () => decodeBy(codecOf(held.queue), held.claim.bytes)
  const output = () => decode(held.queue as OpenQueue<unknown>, held.claim.bytes)
  const leadsToOutput = (form: () => unknown): Promise<boolean | undefined> =>
    unlessRefused(async () => isAlike(await validate(schema, await form()), await output()))

  const ofInput = await leadsToOutput(input)
  return ofInput !== undefined && (ofInput || !(await leadsToOutput(output)))
}

/** Returns the form of `payload` that the queue `to` must store, so that its workers receive that same payload. */
export async function formFor(held: HeldClaim, to: ForwardTarget<never>, payload: unknown): Promise<unknown> {
  const home = held.queue as OpenQueue<unknown>
  const isOutput = async () => isAlike(await decode(home, held.claim.bytes), payload)
  const isInput = !held.parent && home.options.schema && (await needsInput(held, to)) && (await unlessRefused(isOutput))
  return asStored(held, to, isInput ? await decodeBy(codecOf(home), held.claim.bytes) : payload)
}

/** Returns the decoded payload before the queue's schema is applied. The target queue's schema then validates it. */
export async function inputOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const input = await decodeBy(codecOf(held.queue), held.claim.bytes)
  const payload = await asStored(held, to, input, false)
  const other = openQueueOf<unknown>(to)?.codec
  return (await survives(held, other, input)) ? encodedBy(other, held, payload) : { payload, mark: TRANSFORMED }
}

async function encodedBy(
  other: AsyncCodec<unknown> | undefined,
  held: HeldClaim,
  payload: unknown,
): Promise<LetterPayload> {
  return { payload, mark: other && (await markOfEncoded(codecOf(held.queue), other, payload)) }
}

/**
 * Returns the stored bytes, wrapped so that they bypass the target's schema. The bytes are re-encoded with the target's
 * codec if that codec can represent the payload.
 */
export async function storedFormOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const { bytes } = held.claim
  const own = codecOf(held.queue)
  const target = openQueueOf<unknown>(to)
  await target?.ready(endSignalOf(held))
  const input = await read(own, bytes)
  const other = target?.codec
  const value = input && other?.name !== 'bytes' ? input.value : bytes
  if (!other) return { payload: value }
  const holdsAsItIs = other.name === 'bytes' || other.name === own.name
  const converted = holdsAsItIs ? undefined : await unlessRefused(() => encodeBy(other, value))
  if (converted === undefined) return { payload: new Unchecked(bytes, value), mark: markOfKept(own, other) }
  const payload = new Unchecked(asBytes(converted, 'payload'), value)
  return input && (await survives(held, other, value)) ? { payload } : { payload, mark: TRANSFORMED }
}

/**
 * Whether a value survives a round trip through the target queue's codec. A JSON-based codec may turn a `Date` into a
 * string, which counts as surviving if the original queue's codec or schema restores it.
 */
async function survives(held: HeldClaim, other: AsyncCodec<unknown> | undefined, value: unknown): Promise<boolean> {
  const [home, own] = [held.queue as OpenQueue<unknown>, codecOf(held.queue)]
  const check = async () => {
    const letter = await passThrough(other, own, value)
    if (isAlike(letter, value)) return true
    const returned = await encodeBy(own, letter)
    if (isAlike(await decodeBy(own, returned), value)) return true
    // A codec that adds a timestamp or a function decodes to a different value each time, so a difference proves
    // nothing.
    if (!isAlike(await decodeBy(own, held.claim.bytes), value)) return true
    return !!home.options.schema && isAlike(await decode(home, returned), await decode(home, held.claim.bytes))
  }
  return (await unlessRefused(check)) ?? false
}

/**
 * Encodes and decodes a value with the target queue's codec. Skips `json()`, which rejects any value that it would
 * change.
 */
async function passThrough(
  other: AsyncCodec<unknown> | undefined,
  own: AsyncCodec<unknown>,
  value: unknown,
): Promise<unknown> {
  if (!other || other === json() || other.name === own.name) return value
  const encoded = await encodeBy(other, value)
  // A worker that has only a public key can encode but not decode. Assume that the value is unchanged then.
  const letter = await unlessRefused(async () => ({ value: await decodeBy(other, asBytes(encoded, 'payload')) }))
  return letter ? letter.value : value
}
