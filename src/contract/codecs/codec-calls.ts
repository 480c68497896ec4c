/**
 * Calls a user's codec or schema, and distinguishes a temporary outage from an invalid value. The engine, the queue
 * methods, the HTTP server and workflows call codecs through this file.
 *
 * If a codec throws `RetryAfter` or `BackendUnavailableError`, a service that it needs is down, and the value is not at
 * fault. The error is rethrown unchanged, for example to a handler that has called `enqueue`. If that handler then
 * throws the error, the engine must still recognise it as the codec's outage. So a `WeakMap` records which errors came
 * from a codec.
 */
import { isAnyArrayBuffer } from 'node:util/types'
import { BackendUnavailableError, describeValue, PayloadError, RetryAfter } from '../errors/errors.ts'
import { isolate } from '../runtime/background.ts'
import { type AsyncCodec, bytes, JSON_CODEC } from './codec.ts'

const DEFAULT_OUTAGE_MS = 1_000
/**
 * The minimum wait after a codec has reported that a service it needs is down. Without a minimum, a codec that throws
 * `RetryAfter(0)` would cause a busy loop.
 */
const MIN_OUTAGE_MS = 10

const outages = new WeakMap<object, number>()

/**
 * If the error reports an outage of a codec or a schema, returns how many milliseconds to wait. Otherwise returns
 * `undefined`.
 */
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
  // Give a custom codec a copy of the bytes. It may return views of its input, through which a handler could modify the
  // stored message.
  const needsCopy = stored instanceof Uint8Array && codec.name !== JSON_CODEC.name && codec.name !== bytes().name
  return callCodec(() => codec.decode(needsCopy ? Uint8Array.prototype.slice.call(stored) : stored))
}

/**
 * Runs `work`, and resolves to `undefined` if a codec or a schema rejects the value. If the codec has failed because a
 * service that it needs is down, the value may well be valid, so that error is rethrown.
 */
export async function unlessRefused<R>(work: () => R | PromiseLike<R>): Promise<R | undefined> {
  try {
    return await work()
  } catch (error) {
    if (isCodecOutage(error)) throw error
    return undefined
  }
}

/**
 * Calls a function of a codec or a schema in its own async context, and records any outage error. A thenable result is
 * converted to a native promise.
 */
export function callCodec<R>(work: () => R | PromiseLike<R>): R | Promise<R> {
  try {
    const answer = isolate(work)
    const isAsync = typeof (answer as PromiseLike<R> | undefined)?.then === 'function'
    return isAsync ? Promise.resolve(answer).catch(noteAndThrow) : (answer as R)
  } catch (error) {
    noteAndThrow(error)
  }
}

/**
 * Converts the result of a codec's `encode` to a `Uint8Array`, or throws. It accepts an `ArrayBuffer`, because Web
 * Crypto returns those.
 */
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
