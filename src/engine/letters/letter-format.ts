/**
 * Tells the sender of a routed letter which codec has written the letter's bytes.
 *
 * Say a codec writes `{ value, dates }`, and the other queue has `json()`, which refuses the `Date`. The letter then keeps
 * its stored bytes. Those are JSON too, so only a mark tells them from a converted payload.
 */
import { type AsyncCodec, isStandIn, json, storedJson } from '../../contract/codecs/codec.ts'
import { asBytes, decodeBy, encodeBy, unlessRefused } from '../../contract/codecs/codec-calls.ts'
import { KEPT, markIn, storedAs } from '../../contract/reserved/origin.ts'

type Codec = AsyncCodec<unknown>

export interface LetterContent {
  readonly bytes: Uint8Array
  readonly headers?: Readonly<Record<string, string>> | undefined
}

export function codecOf({ codec }: { readonly codec: AsyncCodec<never> | Codec | undefined }): Codec {
  return (codec as Codec | undefined) ?? json()
}

/**
 * Returns the bytes of a letter in the format of `own`, the codec of its first queue. Returns `undefined` if this process
 * cannot make them, or if the letter was transformed. Keeps the bytes if it can, so that no number is rounded.
 */
export async function bytesForHome(own: Codec, other: Codec, letter: LetterContent): Promise<Uint8Array | undefined> {
  const [{ bytes }, mark] = [letter, markIn(letter.headers)]
  const keep = async () => ((await read(own, bytes)) ? bytes : undefined)
  const convert = async () => asBytes(await encodeBy(own, await decodeBy(other, bytes)), 'payload')
  const convertIfAble = () => (isStandIn(other) ? undefined : unlessRefused(convert))
  if (mark === KEPT || mark === storedAs(own.name)) return keep()
  if (mark !== undefined) return mark === storedAs(other.name) ? convertIfAble() : undefined
  return (mayBeOwn(own, other, bytes) ? await keep() : undefined) ?? convertIfAble()
}

/** Returns the mark for a letter that keeps its stored `bytes`, and so the format of `own`. */
export function markOfKept(own: Codec, other: Codec): string | undefined {
  return own.name === other.name ? undefined : storedAs(own.name)
}

/** Returns the mark for a letter whose payload `other` encodes. A file in a queue of bytes may have the format of `own` too. */
export async function markOfEncoded(own: Codec, other: Codec, payload: unknown): Promise<string | undefined> {
  if (other.name !== 'bytes' || !(payload instanceof Uint8Array)) return undefined
  const misread = await read(own, payload)
  return misread && !isSame(misread.value, payload) ? storedAs(other.name) : undefined
}

/** Wraps the value, because a codec may decode `undefined`. */
interface Read {
  readonly value: unknown
}

/** Fulfils with `undefined` if the codec refuses the bytes. */
export function read(codec: Codec, bytes: Uint8Array): Promise<Read | undefined> {
  return unlessRefused(async () => ({ value: await decodeBy(codec, bytes) }))
}

/** The rule for a letter without a mark. `json()` has not written bytes that are no JSON. */
function mayBeOwn(own: Codec, other: Codec, bytes: Uint8Array): boolean {
  return other.name === own.name || other.name === 'bytes' || (other.name === 'json' && !storedJson(bytes))
}

function isSame(value: unknown, bytes: Uint8Array): boolean {
  return value instanceof Uint8Array && Buffer.compare(value, bytes) === 0
}
