/**
 * The payload of a routed letter, on its way to the other queue and on its way home.
 *
 * A letter is always made from the stored bytes, because the failed handler may have changed its payload in place.
 */
import { isDeepStrictEqual } from 'node:util'
import { type AsyncCodec, Encoded, isStandIn, json, storedJson } from '../../contract/codec.js'
import { asBytes, decodeBy, encodeBy, unlessRefused } from '../../contract/codec-calls.js'
import type { ForwardTarget } from '../../contract/queue.js'
import { decode, Unchecked } from '../store/messages.js'
import { type OpenQueue, openQueueOf } from '../store/open-queue.js'
import { asStored } from './as-stored.js'
import { endSignalOf } from './end-signal.js'
import type { HeldClaim } from './held-claim.js'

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
  if (!output) return { payload: held.payload, isTransformed: true }
  const payload: unknown = await asStored(held, to, output.value)
  const target = openQueueOf<unknown>(to)
  const returnsUnchanged = async () => {
    const letter = await passThrough(target?.codec, codecOf(held), output.value)
    return isDeepStrictEqual(await decode(home, await encodeBy(codecOf(held), letter)), output.value)
  }
  if (payload instanceof Encoded || (await unlessRefused(returnsUnchanged))) return { payload, isTransformed: false }
  // With the same schema, the other queue would convert the output a second time.
  return target?.options.schema === schema ? inputOf(held, to) : { payload, isTransformed: true }
}

/** The payload before the queue's schema. The schema of the other queue checks it. */
export async function inputOf(held: HeldClaim, to: ForwardTarget<never>): Promise<LetterPayload> {
  const input = await decodeBy(codecOf(held), held.claim.bytes)
  const payload = await asStored(held, to, input, false)
  return { payload, isTransformed: !(await survives(openQueueOf<unknown>(to)?.codec, codecOf(held), input)) }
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
  const isTransformed = !input || !(await survives(other, own, value))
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

/** Says whether a value comes back from the other queue's codec. One that writes JSON may turn a `Date` into a text. */
async function survives(
  other: AsyncCodec<unknown> | undefined,
  own: AsyncCodec<unknown>,
  value: unknown,
): Promise<boolean> {
  const check = async () => {
    const letter = await passThrough(other, own, value)
    if (isDeepStrictEqual(letter, value)) return true
    return isDeepStrictEqual(await decodeBy(own, await encodeBy(own, letter)), value)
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
  return decodeBy(other, asBytes(await encodeBy(other, value), 'payload'))
}

function codecOf({ queue }: HeldClaim): AsyncCodec<unknown> {
  return (queue as OpenQueue<unknown>).codec ?? json()
}
