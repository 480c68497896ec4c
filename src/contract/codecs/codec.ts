/**
 * Defines the `Codec` interface, which converts payloads to bytes and back, and the built-in codecs `json()` and
 * `bytes()`.
 *
 * It also has the strict JSON encoder behind `json()`, which rejects values that `JSON.stringify` would silently
 * change. The engine, the HTTP server and workflows use that encoder for their own JSON values too.
 */
import { describeValue, PayloadError } from '../errors/errors.ts'
import { boolean, checkOptions } from '../validation/check-options.ts'
import { remedyFor } from './codec-advice.ts'
import { withLongIntegers } from './json-changes.ts'
import { MAX_DEPTH, tooDeep } from './json-depth.ts'

/** Encodes and decodes the payloads of a queue. */
export interface Codec<T> {
  /** Identifies the format, and is stored with the queue. Change the name whenever the codec's format changes. */
  readonly name: string
  /** Throws a `PayloadError` for a value that `decode` would not return unchanged. */
  encode(value: T): Uint8Array
  decode(bytes: Uint8Array): T
}

/**
 * A codec whose functions may be async, such as one that compresses or encrypts.
 *
 * If `decode` throws, the message becomes a dead letter. So while a service that the codec needs is down, throw a
 * `RetryAfter`, or a `BackendUnavailableError` to wait 1 s. No message then uses an attempt. The same applies to a
 * schema.
 *
 * | the codec is called for | what happens in an outage |
 * |---|---|
 * | a payload in a worker | The message returns to its position. That worker warns, and claims nothing during the wait |
 * | a handler's result, or `deadLetter({ to })` | The worker keeps the message, and encodes again after the wait |
 * | `forward` or `enqueue` in a handler | The handler runs again, as if it had thrown the `RetryAfter` |
 * | a value of a workflow run | The run tries again later. A `run.do` callback whose result could not be encoded runs again, with the same `id` |
 * | `receive`, `take` or a reply | The call waits, and rejects at its timeout |
 * | any other call | The call rejects with the error. The HTTP API responds with status 503 |
 */
export interface AsyncCodec<T> {
  readonly name: string
  encode(value: T): Uint8Array | PromiseLike<Uint8Array>
  decode(bytes: Uint8Array): T | PromiseLike<T>
}

export interface JsonOptions {
  /**
   * Whether to reject values that would not survive a JSON round trip, such as a `Date`. Default true. With `false`,
   * the codec stores whatever `JSON.stringify` writes.
   */
  readonly strict?: boolean
}

/**
 * Returns a JSON codec. With `strict: false`, it accepts values that `JSON.stringify` changes: a handler receives a
 * `Date` as a string, a class instance as a plain object, and `NaN` as `null`. It still throws a `PayloadError` for a
 * circular reference, a `bigint`, a non-empty `Set` or `Map`, and a payload that is `undefined`.
 *
 * The stored format is the same as with `json()`, so only producers need this codec. A `schema` validates the value
 * that the handler will receive.
 *
 * @example
 * ```ts
 * const mails = new Queue('mails', { backend, codec: json({ strict: false }) })
 * await mails.enqueue({ sentAt: new Date(0) }) // stores {"sentAt":"1970-01-01T00:00:00.000Z"}
 * ```
 */
export function json<T = unknown>(options: JsonOptions | undefined): Codec<T>
/**
 * Returns the default codec, for JSON values: objects, arrays, strings, finite numbers, booleans and null.
 *
 * It rejects any value that would not survive a JSON round trip, such as a `Date`, a `Map`, a class instance or `NaN`,
 * with a `PayloadError` that names the path to the value. It also rejects more than 5,000 levels of nesting. Like
 * `JSON.stringify`, it omits `undefined` properties, symbol keys, and the named properties of an array.
 *
 * When decoding, it accepts only UTF-8. JSON that was written through HTTP, the CLI, SQL or a broker may have numbers
 * that JavaScript cannot represent:
 *
 * - An integer beyond 2^53 is decoded as a string. A `number` that this codec has stored always comes back as a
 *   `number`.
 * - A fraction with too many digits is rounded, and the worker warns with `MILLRACE_PAYLOAD_CHANGED`. It does not warn
 *   about an exponent that is out of range, or about the 16th and 17th digits of a fraction below 10¹³.
 */
export function json<T = unknown>(): Codec<T>
export function json(options?: JsonOptions): Codec<unknown> {
  return checkOptions(options, 'json', { strict: boolean })?.strict === false ? LOOSE_JSON_CODEC : JSON_CODEC
}

/** The codec for bytes. Stores any `Uint8Array` as it is. */
export function bytes(): Codec<Uint8Array> {
  return BYTES_CODEC
}

/**
 * The maximum nesting depth for which we use `JSON.stringify`. Its cycle check compares each container with all its
 * ancestors, which is slow for deep values.
 */
const MAX_SIMPLE_DEPTH = 64

/**
 * Wraps a value that is already encoded as bytes. Millrace passes those bytes on unchanged, because decoding the value
 * and encoding it again could round its numbers.
 */
export class Encoded {
  readonly bytes: Uint8Array

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }
}

/**
 * Whether a codec is only a placeholder, which a tool uses for a queue whose custom codec this process does not have.
 * What the placeholder decodes is fit for display, but must not be stored again.
 */
export function isStandIn(codec: object): boolean {
  return 'isStandIn' in codec
}

/**
 * Returns the codec if it is a user's custom codec, which may encrypt. Returns `undefined` for the built-in codecs and
 * for placeholders. @internal
 */
export function ownCodec<C extends { readonly name: string }>(codec: C | undefined): C | undefined {
  return codec && codec.name !== 'json' && codec.name !== 'bytes' && !isStandIn(codec) ? codec : undefined
}

/** A strict decoder, which strips a byte order mark, and throws for invalid UTF-8. @internal */
export const UTF8 = new TextDecoder('utf-8', { fatal: true })

/** Decodes UTF-8, or returns `undefined` if the bytes are invalid. @internal */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return UTF8.decode(bytes)
  } catch {
    return undefined
  }
}

/** The codec that `json()` returns. Hot paths use this constant directly. */
export const JSON_CODEC: Codec<unknown> = {
  name: 'json',
  encode(value) {
    return encodeJson(value, 'payload', 'codec')
  },
  decode(stored) {
    const text = UTF8.decode(stored)
    const value = JSON.parse(text)
    return withLongIntegers(stored, text) ?? value
  },
}

export const LOOSE_JSON_CODEC: Codec<unknown> = {
  ...JSON_CODEC,
  encode(value) {
    const bytes = encodeLooseJson(value, 'payload')
    if (asBuffer(bytes).includes('{}')) JSON.stringify(value, refuseCollection)
    return bytes
  },
}

/**
 * A replacer for `JSON.stringify` that throws for a non-empty `Set` or `Map`, which would otherwise be written as `{}`.
 */
function refuseCollection(name: string, value: unknown): unknown {
  if (!(value instanceof Set || value instanceof Map) || value.size === 0) return value
  const where = name === '' ? 'is' : `has, at ${describeValue(name)},`
  const problem = `${where} a ${value[Symbol.toStringTag]}, whose content JSON drops. Convert it to an array or a plain object`
  throw new PayloadError('payload', value, problem)
}

/** Encodes a value with `JSON.stringify`. If that fails, it throws a `PayloadError` that names `field`. */
export function encodeLooseJson(value: unknown, field: string): Uint8Array {
  let text: string | undefined
  try {
    text = JSON.stringify(value)
  } catch (cause) {
    throw new PayloadError(field, value, `cannot be written as JSON: ${String(cause).split('\n')[0]}`, { cause })
  }
  if (text === undefined)
    throw new PayloadError(field, value, `is ${describeValue(value)}, which JSON cannot represent`)
  return Buffer.from(text)
}

/**
 * Encodes a value as strictly as `json()` does. If the value is invalid, the `PayloadError` calls it `field`, such as
 * `'payload'`. `option` names the queue option, such as `codec`, with which the user could choose a more lenient codec.
 * The error may suggest that.
 */
export function encodeJson(value: unknown, field: string, option?: CodecOption): Uint8Array {
  try {
    return Buffer.from(isSimple(value, 0) ? JSON.stringify(value) : new Writer(field, option).write(value))
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw new PayloadError(field, value, 'is too large for JSON', { cause: error })
  }
}

type CodecOption = 'codec' | 'resultCodec'

const BYTES_CODEC: Codec<Uint8Array> = {
  name: 'bytes',
  encode(value) {
    if (!(value instanceof Uint8Array))
      throw new PayloadError('payload', value, `must be a Uint8Array, not ${describeValue(value)}`)
    // Copy the bytes, so that a caller who reuses the buffer does not change the stored message.
    return new Uint8Array(value)
  },
  decode(stored) {
    return new Uint8Array(stored)
  },
}

/**
 * Returns a `Buffer` view of the same memory, without copying.
 *
 * @internal Hidden, because the published types must compile without Node's types.
 */
export function asBuffer(stored: Uint8Array): Buffer {
  return stored instanceof Buffer ? stored : Buffer.from(stored.buffer, stored.byteOffset, stored.byteLength)
}

/**
 * Like `JSON.stringify`, but inserts the bytes of each `Encoded` value verbatim. It throws a `PayloadError` for the
 * same values as `json()`.
 */
export function stringify(value: unknown): string {
  return isSimple(value, 0) ? JSON.stringify(value) : new Writer('payload').write(value)
}

/**
 * Wraps stored JSON bytes as an `Encoded` for `stringify`, with line breaks removed. Returns `undefined` if the bytes
 * are not valid JSON in UTF-8.
 */
export function storedJson(bytes: Uint8Array): Encoded | undefined {
  try {
    const text = UTF8.decode(bytes)
    JSON.parse(text)
    // Removing line breaks is safe, because valid JSON has them only between tokens.
    return new Encoded(Buffer.from(text.replace(/[\r\n]/g, '')))
  } catch {
    return undefined
  }
}

/**
 * Whether a value can take the fast path through `JSON.stringify`: it is shallow, and survives a round trip. Nearly all
 * payloads qualify.
 */
function isSimple(value: unknown, depth: number): boolean {
  if (typeof value === 'object' && value !== null) return depth < MAX_SIMPLE_DEPTH && hasSimpleItems(value, depth + 1)
  return isScalar(value) && !Object.is(value, -0)
}

/**
 * Checks the items of a container. It is a separate function so that V8 can inline `isSimple`, and a scalar item costs
 * no function call.
 */
function hasSimpleItems(value: object, depth: number): boolean {
  if (!isContainer(value)) return false
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index += 1) if (!isSimple(value[index], depth)) return false
    return true
  }
  // `for…in` is faster than `Object.keys`. It also visits inherited properties, but at worst that sends the value to
  // the slower `Writer`, which ignores them.
  for (const name in value) {
    const item = value[name]
    if (item !== undefined && !isSimple(item, depth)) return false
  }
  return true
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || Number.isFinite(value) || typeof value === 'boolean' || value === null
}

type Container = Readonly<Record<string | number, unknown>>

function isContainer(value: unknown): value is Container {
  if (typeof value !== 'object' || value === null || typeof (value as Container)['toJSON'] === 'function') return false
  if (Array.isArray(value)) return true
  const prototype = Object.getPrototypeOf(value)
  // Also accept a plain object from another realm, whose prototype is that realm's `Object.prototype`.
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null
}

/** An array or object that the `Writer` has opened, but not yet closed. */
interface Level {
  readonly container: Container
  /** The property names to write, or `undefined` for an array. */
  readonly names: readonly string[] | undefined
  readonly length: number
  index: number
}

/**
 * The slow path of the JSON encoder, for values that `isSimple` rejects. It writes them, or throws a `PayloadError`
 * with the path to the invalid part. It uses an explicit stack instead of recursion, so `MAX_DEPTH` applies however
 * deep the caller's stack is.
 */
class Writer {
  readonly field: string
  readonly option?: CodecOption | undefined
  readonly #levels: Level[] = []
  readonly #open = new Set<Container>()
  readonly #parts: string[] = []

  constructor(field: string, option?: CodecOption) {
    this.field = field
    this.option = option
  }

  write(root: unknown): string {
    this.#begin(root)
    for (let level = this.#levels.at(-1); level; level = this.#levels.at(-1)) {
      level.index += 1
      if (level.index < level.length) this.#beginItem(level)
      else this.#end(level)
    }
    return this.#parts.join('')
  }

  #beginItem({ container, names, index }: Level): void {
    const name = names?.[index]
    if (index > 0) this.#parts.push(',')
    if (name !== undefined) this.#parts.push(JSON.stringify(name), ':')
    this.#begin(container[name ?? index])
  }

  #begin(value: unknown): void {
    if (value instanceof Encoded) this.#parts.push(asBuffer(value.bytes).toString())
    else if (isScalar(value)) this.#parts.push(Object.is(value, -0) ? '-0' : JSON.stringify(value))
    else if (isContainer(value)) this.#beginContainer(value)
    else
      this.#refuse(
        value,
        `is ${describeValue(value)}, which would not survive a JSON round trip${this.#remedyFor(value)}`,
      )
  }

  #remedyFor(value: unknown): string {
    return this.option ? remedyFor(this.#levels[0]?.container ?? value, value, this.option) : ''
  }

  #beginContainer(container: Container): void {
    if (this.#open.has(container)) this.#refuse(container, 'is a circular reference, which JSON cannot store')
    if (this.#levels.length === MAX_DEPTH) throw tooDeep(this.field, container)
    const names = Array.isArray(container)
      ? undefined
      : Object.keys(container).filter((name) => container[name] !== undefined)
    this.#open.add(container)
    this.#levels.push({ container, names, length: (names ?? container).length as number, index: -1 })
    this.#parts.push(names ? '{' : '[')
  }

  #end({ container, names }: Level): void {
    this.#open.delete(container)
    this.#levels.pop()
    this.#parts.push(names ? '}' : ']')
  }

  #refuse(value: unknown, problem: string): never {
    const segments = this.#levels.map(({ names, index }) => (names ? `.${names[index]}` : `[${index}]`))
    throw new PayloadError(this.field + segments.join(''), value, problem)
  }
}
