/**
 * Tracks the encoding of a dead letter that `deadLetter({ to })` has moved to a queue with a different codec. A message
 * header, called the *mark*, records which codec wrote the bytes. When the dead letter returns to its original queue,
 * the mark says whether the bytes must be converted back.
 *
 * For example, the original queue's custom codec writes `{ value, dates }`, and the dead-letter queue uses `json()`,
 * which rejects a `Date`. The dead letter then keeps its original bytes. Those are valid JSON too, so only the mark
 * shows that they were not converted.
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
 * Returns a dead letter's bytes in the format of `own`, the codec of its original queue. Returns `undefined` if this
 * process cannot convert them, or if the payload was transformed. Reuses the stored bytes if possible, so that no
 * number is rounded.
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

/**
 * Returns the header value (mark) that says that a moved dead letter still has its original bytes, as written by the
 * codec `own`. Returns `undefined` if both queues have the same codec.
 */
export function markOfKept(own: Codec, other: Codec): string | undefined {
  return own.name === other.name ? undefined : storedAs(own.name)
}

/**
 * Returns the header value (mark) that says that a moved dead letter was encoded by `other`, the codec of the
 * dead-letter queue. That header is needed only if `other` is `bytes()`, and the original codec `own` could mistake the
 * bytes for its own format.
 */
export async function markOfEncoded(own: Codec, other: Codec, payload: unknown): Promise<string | undefined> {
  if (other.name !== 'bytes' || !(payload instanceof Uint8Array)) return undefined
  const misread = await read(own, payload)
  return misread && !isSame(misread.value, payload) ? storedAs(other.name) : undefined
}

/** Wraps the value, because a codec may decode `undefined`. */
interface Read {
  readonly value: unknown
}

/** Decodes the bytes. Resolves to `undefined` if the codec rejects them. */
export function read(codec: Codec, bytes: Uint8Array): Promise<Read | undefined> {
  return unlessRefused(async () => ({ value: await decodeBy(codec, bytes) }))
}

/**
 * Whether a moved dead letter that has no header about its encoding may still be in the format of `own`, the codec of
 * its original queue. For example, bytes that are not valid JSON cannot have been written by the dead-letter queue's
 * `json()` codec.
 */
function mayBeOwn(own: Codec, other: Codec, bytes: Uint8Array): boolean {
  return other.name === own.name || other.name === 'bytes' || (other.name === 'json' && !storedJson(bytes))
}

function isSame(value: unknown, bytes: Uint8Array): boolean {
  return value instanceof Uint8Array && Buffer.compare(value, bytes) === 0
}
