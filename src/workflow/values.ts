/**
 * Stores and loads the values of a run: its input, its results, and the values that it receives or emits.
 */

import { type AsyncCodec, type Codec, Encoded, encodeJson, json, LOOSE_JSON_CODEC } from '../contract/codecs/codec.ts'
import { encodeBy } from '../contract/codecs/codec-calls.ts'
import { InvalidOptionError } from '../contract/errors/errors.ts'
import { type End, MAX_REPORTED_BYTES, type Report } from '../engine/claim/report.ts'
import { type EncodedValue, type StoredValue, unwrapEncoded, wrapEncoded } from '../engine/store/stored-result.ts'
import { tooLarge } from './records.ts'

/** Copies a value. Throws a `PayloadError` if the codec cannot hold it, and a `LimitError` if it is too large. */
export function storeValue(
  value: unknown,
  field: 'input' | 'value' | 'result',
  codec: Codec<unknown> | undefined,
): StoredValue {
  if (value === undefined) return { result: undefined }
  // A reader without the codec could not open a wrapped value.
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

/** Returns a copy, or the promise of an async codec. Throws if the value needs another codec. */
export function loadValue({ result, isEncoded }: StoredValue, codec: AsyncCodec<unknown> | undefined): unknown {
  return isEncoded ? unwrapEncoded(result as EncodedValue, codec, 'codec') : copyOf(result)
}

/** Copies parsed JSON, and shares its strings. A `-0` becomes 0, as it does in the history. So a replay gets the same value. */
function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value
  if (Array.isArray(value)) {
    const items = [...value]
    for (let at = 0; at < items.length; at += 1) items[at] = copyOf(items[at])
    return items
  }
  // The spread makes a field `__proto__` an own one, so the loop sets no prototype.
  const fields: Record<string, unknown> = { ...value }
  for (const name of Object.keys(fields)) fields[name] = copyOf(fields[name])
  return fields
}

/** As `loadValue`, but a value of another codec stays in its stored form. So the CLI and the dashboard can show it. */
export function showValue(stored: StoredValue, codec: Codec<unknown> | undefined): unknown {
  return stored.isEncoded && (stored.result as EncodedValue).codec === codec?.name
    ? loadValue(stored, codec)
    : stored.result
}

export function loadEnd(report: Report, codec: Codec<unknown> | undefined): End {
  return report.state === 'done' ? { state: 'done', result: loadValue(report, codec) } : showEnd(report)
}

/** Leaves out the fields that only the store needs. */
export function showEnd(report: Report, codec?: Codec<unknown>): End {
  if (report.state === 'done') return { state: 'done', result: showValue(report, codec) }
  const { state, reason, hasTakenEffect } = report
  return { state, reason, ...(hasTakenEffect && { hasTakenEffect }) }
}
