/**
 * Calls codecs and schemas, and tells their outages from their refusals.
 *
 * A `RetryAfter` or a `BackendUnavailableError` of a codec says that a service is down, and nothing about the value. The error
 * travels on unchanged, perhaps through a handler. So this file remembers which errors have come from a codec.
 */
import { isAnyArrayBuffer } from 'node:util/types'
import { BackendUnavailableError, describeValue, PayloadError, RetryAfter } from '../errors/errors.ts'
import { isolate } from '../runtime/background.ts'
import { type AsyncCodec, bytes, JSON_CODEC } from './codec.ts'

const DEFAULT_OUTAGE_MS = 1_000
/** Otherwise `RetryAfter(0)` would make a busy loop. */
const MIN_OUTAGE_MS = 10

const outages = new WeakMap<object, number>()

/** How long to wait, if the error is the outage of a codec or a schema. */
export function codecOutageMsOf(error: unknown): number | undefined {
  return outages.get(error as object)
}

export function isCodecOutage(error: unknown): boolean {
  return outages.has(error as object)
}

export function encodeBy<T>(codec: AsyncCodec<T>, value: T): Uint8Array | Promise<Uint8Array> {
  return codec === JSON_CODEC ? JSON_CODEC.encode(value) : callCodec(() => codec.encode(value))
}

export function decodeBy<T>(codec: AsyncCodec<T>, stored: Uint8Array): T | Promise<T> {
  if (codec === JSON_CODEC) return JSON_CODEC.decode(stored) as T
  // A binary codec may return views of its input. Through such a view, a handler could change the stored message.
  const needsCopy = stored instanceof Uint8Array && codec.name !== JSON_CODEC.name && codec.name !== bytes().name
  return callCodec(() => codec.decode(needsCopy ? Uint8Array.prototype.slice.call(stored) : stored))
}

/** Fulfils with `undefined` if a codec or a schema refuses a value. An outage says nothing about the value, and rejects. */
export async function unlessRefused<R>(work: () => R | PromiseLike<R>): Promise<R | undefined> {
  try {
    return await work()
  } catch (error) {
    if (isCodecOutage(error)) throw error
    return undefined
  }
}

/** Calls a function of a codec or a schema in an async context of its own. Any thenable becomes a promise. */
export function callCodec<R>(work: () => R | PromiseLike<R>): R | Promise<R> {
  try {
    const answer = isolate(work)
    const isAsync = typeof (answer as PromiseLike<R> | undefined)?.then === 'function'
    return isAsync ? Promise.resolve(answer).catch(noteAndThrow) : (answer as R)
  } catch (error) {
    noteAndThrow(error)
  }
}

/** Checks the answer of `encode`. Web Crypto returns an `ArrayBuffer`. */
export function asBytes(encoded: unknown, field: string): Uint8Array {
  if (encoded instanceof Uint8Array) return encoded
  if (isAnyArrayBuffer(encoded)) return new Uint8Array(encoded)
  if (ArrayBuffer.isView(encoded)) return new Uint8Array(encoded.buffer, encoded.byteOffset, encoded.byteLength)
  throw new PayloadError(
    field,
    encoded,
    `was encoded as ${describeValue(encoded)}, but its codec must return a Uint8Array`,
  )
}

function noteAndThrow(error: unknown): never {
  if (error instanceof RetryAfter) outages.set(error, Math.max(MIN_OUTAGE_MS, error.ms))
  else if (error instanceof BackendUnavailableError) outages.set(error, DEFAULT_OUTAGE_MS)
  throw error
}
