/**
 * The payload of a routed letter, on its way to the other queue.
 *
 * A letter is always made from the stored bytes, because the failed handler may have changed its payload in place.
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
  /** What a sender must know to return the payload. `contract/reserved/origin.ts` has the marks. */
  readonly mark?: string | undefined
}

/** The payload as the handler got it, which is the output of the queue's schema. */
export async function outputOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const { schema } = held.queue.options
  if (!schema) return inputOf(held, to)
  const home = held.queue as OpenQueue<unknown>
  const output = await unlessRefused(async () => ({ value: await decode(home, held.claim.bytes) }))
  // A schema that looks a value up may refuse the message by now. Only the handler's copy is left then.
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
 * Says whether the other queue must get the payload from before the schema, because its own schema would convert the output a second
 * time. It gets the output if its schema was written for that: it refuses the input, or it only checks the output.
 */
async function needsInput(held: HeldClaim, to: ForwardTarget<never>): Promise<boolean> {
  const schema = openQueueOf<unknown>(to)?.options.schema
  if (!schema) return false
  // Each is decoded anew, because a schema may convert in place.
  const input = () => decodeBy(codecOf(held.queue), held.claim.bytes)
  const output = () => decode(held.queue as OpenQueue<unknown>, held.claim.bytes)
  const leadsToOutput = (form: () => unknown): Promise<boolean | undefined> =>
    unlessRefused(async () => isAlike(await validate(schema, await form()), await output()))

  const ofInput = await leadsToOutput(input)
  return ofInput !== undefined && (ofInput || !(await leadsToOutput(output)))
}

/** The form in which another queue must store the payload of a delivery, so that its workers get that same payload. */
export async function formFor(held: HeldClaim, to: ForwardTarget<never>, payload: unknown): Promise<unknown> {
  const home = held.queue as OpenQueue<unknown>
  const isOutput = async () => isAlike(await decode(home, held.claim.bytes), payload)
  const isInput = !held.parent && home.options.schema && (await needsInput(held, to)) && (await unlessRefused(isOutput))
  return asStored(held, to, isInput ? await decodeBy(codecOf(home), held.claim.bytes) : payload)
}

/** The payload before the queue's schema. The schema of the other queue checks it. */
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

/** The stored bytes, which no queue refuses. They are converted if the other queue has a format that can hold them. */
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
 * Says whether a stored value comes back from the other queue's codec. One that writes JSON may turn a `Date` into a
 * text, and the first queue's codec or schema may undo that.
 */
async function survives(held: HeldClaim, other: AsyncCodec<unknown> | undefined, value: unknown): Promise<boolean> {
  const [home, own] = [held.queue as OpenQueue<unknown>, codecOf(held.queue)]
  const check = async () => {
    const letter = await passThrough(other, own, value)
    if (isAlike(letter, value)) return true
    const returned = await encodeBy(own, letter)
    if (isAlike(await decodeBy(own, returned), value)) return true
    // A codec that adds a time or a function gives another value at each decode, so a difference proves nothing.
    if (!isAlike(await decodeBy(own, held.claim.bytes), value)) return true
    return !!home.options.schema && isAlike(await decode(home, returned), await decode(home, held.claim.bytes))
  }
  return (await unlessRefused(check)) ?? false
}

/** Returns a value as the other queue's codec would. `json()` refuses each value that it would change. */
async function passThrough(
  other: AsyncCodec<unknown> | undefined,
  own: AsyncCodec<unknown>,
  value: unknown,
): Promise<unknown> {
  if (!other || other === json() || other.name === own.name) return value
  const encoded = await encodeBy(other, value)
  // A worker with a public key can only encode. That is no sign of a change.
  const letter = await unlessRefused(async () => ({ value: await decodeBy(other, asBytes(encoded, 'payload')) }))
  return letter ? letter.value : value
}
