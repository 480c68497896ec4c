/**
 * The payload of a routed letter, on its way to the other queue and on its way home.
 *
 * A letter is always made from the stored bytes, because the failed handler may have changed its payload in place.
 */
import { type AsyncCodec, Encoded, isStandIn, json, storedJson } from '../../contract/codec.js'
import { asBytes, decodeBy, encodeBy, unlessRefused } from '../../contract/codec-calls.js'
import type { ForwardTarget } from '../../contract/queue.js'
import { decode, Unchecked } from '../store/messages.js'
import { type OpenQueue, openQueueOf } from '../store/open-queue.js'
import { asStored } from './as-stored.js'
import { endSignalOf } from './end-signal.js'
import type { HeldClaim } from './held-claim.js'
import { isAlike } from './payload-walks.js'

export interface LetterPayload {
  readonly payload: unknown
  /** The first queue would deliver another value if this payload returned. */
  readonly isTransformed: boolean
}

/** The payload as the handler got it, which is the output of the queue's schema. */
export async function outputOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const { schema } = held.queue.options
  if (!schema) return inputOf(held, to)
  const home = held.queue as OpenQueue<unknown>
  const output = await unlessRefused(async () => ({ value: await decode(home, held.claim.bytes) }))
  // A schema that looks a value up may refuse the message by now. Only the handler's copy is left then.
  const payload: unknown = await asStored(held, to, output ? output.value : held.payload)
  if (payload instanceof Encoded) return { payload, isTransformed: false }
  if (!output) return { payload, isTransformed: true }
  const target = openQueueOf<unknown>(to)
  const returnsUnchanged = async () => {
    const letter = await passThrough(target?.codec, codecOf(held), output.value)
    return isAlike(await decode(home, await encodeBy(codecOf(held), letter)), output.value)
  }
  if (await unlessRefused(returnsUnchanged)) return { payload, isTransformed: false }
  // With the same schema, the other queue would convert the output a second time.
  return target?.options.schema === schema ? inputOf(held, to) : { payload, isTransformed: true }
}

/** The payload before the queue's schema. The schema of the other queue checks it. */
export async function inputOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const input = await decodeBy(codecOf(held), held.claim.bytes)
  const payload = await asStored(held, to, input, false)
  return { payload, isTransformed: !(await survives(held, openQueueOf<unknown>(to)?.codec, input)) }
}

/** The stored bytes, which no queue refuses. They are converted if the other queue has a format that can hold them. */
export async function storedFormOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const { bytes } = held.claim
  const own = codecOf(held)
  const target = openQueueOf<unknown>(to)
  await target?.ready(endSignalOf(held))
  const input = await unlessRefused(async () => ({ value: await decodeBy(own, bytes) }))
  const value = input ? input.value : bytes
  const other = target?.codec
  if (!other) return { payload: value, isTransformed: false }
  if (other.name === 'bytes') return { payload: new Unchecked(bytes, bytes), isTransformed: false }
  const converted = other.name === own.name ? undefined : await unlessRefused(() => encodeBy(other, value))
  if (converted === undefined) return { payload: new Unchecked(bytes, value), isTransformed: false }
  const isTransformed = !input || !(await survives(held, other, value))
  return { payload: new Unchecked(asBytes(converted, 'payload'), value), isTransformed }
}

/**
 * Returns the bytes of a letter in the format of its first queue, or `undefined` if this process cannot make them.
 * Keeps the bytes if it can, so that no number is rounded.
 */
export async function bytesForHome<T>(
  { codec: own }: OpenQueue<T>,
  { codec: other }: OpenQueue<unknown>,
  bytes: Uint8Array,
): Promise<Uint8Array | undefined> {
  if (!own || !other) return bytes
  const keep = async () => {
    await decodeBy(own, bytes)
    return bytes
  }
  const convert = async () => asBytes(await encodeBy(own, (await decodeBy(other, bytes)) as T), 'payload')
  const isUnconverted = [own.name, 'bytes'].includes(other.name) || (other.name === 'json' && !storedJson(bytes))
  const kept = isUnconverted ? await unlessRefused(keep) : undefined
  return kept ?? (isStandIn(other) ? undefined : unlessRefused(convert))
}

/**
 * Says whether a stored value comes back from the other queue's codec. One that writes JSON may turn a `Date` into a
 * text, and the first queue's codec or schema may undo that.
 */
async function survives(held: HeldClaim, other: AsyncCodec<unknown> | undefined, value: unknown): Promise<boolean> {
  const [home, own] = [held.queue as OpenQueue<unknown>, codecOf(held)]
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

function codecOf({ queue }: HeldClaim): AsyncCodec<unknown> {
  return (queue as OpenQueue<unknown>).codec ?? json()
}
