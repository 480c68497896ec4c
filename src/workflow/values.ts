/**
 * Converts the user's values to and from the JSON form in which a run stores them: the input, the results, and sent or
 * emitted values. It applies the workflow's codec and the size limit. Both workers and readers of runs use it.
 */

import { type AsyncCodec, type Codec, Encoded, encodeJson, json, LOOSE_JSON_CODEC } from '../contract/codecs/codec.ts'
import { encodeBy } from '../contract/codecs/codec-calls.ts'
import { InvalidOptionError } from '../contract/errors/errors.ts'
import { type End, MAX_REPORTED_BYTES, type Report } from '../engine/claim/report.ts'
import { type EncodedValue, type StoredValue, unwrapEncoded, wrapEncoded } from '../engine/store/stored-result.ts'
import { tooLarge } from './records.ts'

/**
 * Returns a copy of a value in its stored form. Throws a `PayloadError` if the value cannot be encoded, and a
 * `LimitError` if it is too large.
 */
export function storeValue(
  value: unknown,
  field: 'input' | 'value' | 'result',
  codec: Codec<unknown> | undefined,
): StoredValue {
  if (value === undefined) return { result: undefined }
  // This codec writes JSON, so store the value as plain JSON. A reader without the codec could not unwrap an encoded
  // value.
  if (codec === LOOSE_JSON_CODEC) return storeValue(new Encoded(codec.encode(value)), field, undefined)
  const encoded = codec && wrapEncoded(codec.name, encodeNow(codec, value))
  const bytes = encodeJson(encoded ? encoded.result : value, field, 'codec')
  if (bytes.byteLength > MAX_REPORTED_BYTES)
    throw tooLarge(`the ${field}`, bytes.byteLength, 'the limit of a workflow', MAX_REPORTED_BYTES)
  return encoded ?? { result: json().decode(bytes) }
}

function encodeNow(codec: Codec<unknown>, value: unknown): Uint8Array {
  const bytes = encodeBy(codec, value)
  if (ArrayBuffer.isView(bytes)) return bytes
  throw new InvalidOptionError('WorkflowOptions.codec', codec.name, 'a codec that returns bytes, not a promise')
}

/**
 * Returns a copy of a stored value, or a promise of it if the codec is async. Throws if the value was encoded with
 * another codec.
 */
export function loadValue({ result, isEncoded }: StoredValue, codec: AsyncCodec<unknown> | undefined): unknown {
  return isEncoded ? unwrapEncoded(result as EncodedValue, codec, 'codec') : copyOf(result)
}

/**
 * Deep-copies parsed JSON, without copying its strings. `-0` becomes `0`, as it does in the stored history, so that the
 * first execution and a replay see the same value.
 */
function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value
  if (Array.isArray(value)) {
    const items = [...value]
    for (let at = 0; at < items.length; at += 1) items[at] = copyOf(items[at])
    return items
  }
  // The spread creates `__proto__` as an own property, so the assignment in the loop cannot change the prototype.
  const fields: Record<string, unknown> = { ...value }
  for (const name of Object.keys(fields)) fields[name] = copyOf(fields[name])
  return fields
}

/**
 * Like `loadValue`, but returns a value of another codec in its stored form instead of throwing. So the CLI and the
 * dashboard can still show it.
 */
export function showValue(stored: StoredValue, codec: Codec<unknown> | undefined): unknown {
  return stored.isEncoded && (stored.result as EncodedValue).codec === codec?.name
    ? loadValue(stored, codec)
    : stored.result
}

export function loadEnd(report: Report, codec: Codec<unknown> | undefined): End {
  return report.state === 'done' ? { state: 'done', result: loadValue(report, codec) } : showEnd(report)
}

/** Converts a stored outcome into the public `End`, without the internal fields. */
export function showEnd(report: Report, codec?: Codec<unknown>): End {
  if (report.state === 'done') return { state: 'done', result: showValue(report, codec) }
  const { state, reason, hasTakenEffect } = report
  return { state, reason, ...(hasTakenEffect && { hasTakenEffect }) }
}
