/**
 * Stores the result of a handler with the outcome of its message: as JSON, or as the reason why it could not be stored.
 */
import { isUtf8 } from 'node:buffer'
import { checkCeiling } from '../../contract/ceilings.js'
import { asBuffer, json } from '../../contract/codec.js'
import { PayloadError } from '../../contract/errors.js'
import { printable } from '../../contract/safe-text.js'
import { describeReason } from '../reporting/describe.js'

/** The first byte of a stored reason. No JSON text begins with it. */
const ERROR_PREFIX = 0

/** Throws a `PayloadError` for a value that JSON would change, and a `LimitError` for one that is too large. */
export function encodeResult(result: unknown, field: 'result' | 'progress' | 'input' | 'value' = 'result'): Uint8Array {
  try {
    const bytes = json().encode(result)
    checkCeiling(field === 'progress' ? 'maxProgressBytes' : 'maxResultBytes', bytes.byteLength)
    return bytes
  } catch (error) {
    if (!(error instanceof PayloadError)) throw error
    const problem = error.message.slice(printable(error.field).length + 1)
    // With `error` as its cause, a stored reason would name the problem twice.
    const options = 'cause' in error ? { cause: error.cause } : undefined
    throw new PayloadError(error.field.replace(/^payload/, field), error.value, problem, options)
  }
}

export function encodeResultError(error: unknown): Uint8Array {
  return Buffer.concat([Buffer.of(ERROR_PREFIX), Buffer.from(describeReason(error))])
}

/** For a result that no caller has asked to store. So its fault is no failure. */
export function encodeResultOrError(result: unknown): Uint8Array {
  try {
    return encodeResult(result)
  } catch (error) {
    return encodeResultError(error)
  }
}

export function decodeResult(stored: Uint8Array): { readonly result: unknown; readonly resultError?: string } {
  const resultError = resultErrorIn(stored)
  return resultError === undefined ? { result: json().decode(stored) } : { result: undefined, resultError }
}

/** Why a result could not be stored. `undefined` if the bytes are the result. */
export function resultErrorIn(stored: Uint8Array): string | undefined {
  return stored[0] === ERROR_PREFIX ? Buffer.from(stored.subarray(1)).toString('utf8') : undefined
}

/** A value inside JSON. With `isEncoded`, `result` is an `EncodedValue`. */
export interface StoredValue {
  readonly result: unknown
  readonly isEncoded?: true | undefined
}

/** The bytes of a codec. They stay text if they can, so that people can read them without the codec. */
export type EncodedValue = { readonly codec: string } & ({ readonly text: string } | { readonly base64: string })

export function wrapEncoded(codec: string, bytes: Uint8Array): StoredValue {
  const buffer = asBuffer(bytes)
  const content = isUtf8(buffer) ? { text: buffer.toString() } : { base64: buffer.toString('base64') }
  return { result: { codec, ...content } satisfies EncodedValue, isEncoded: true }
}
