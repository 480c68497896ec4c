/**
 * How payloads become bytes and come back.
 */
import { describeValue, PayloadError } from '../errors/errors.ts'
import { boolean, checkOptions } from '../validation/check-options.ts'
import { remedyFor } from './codec-advice.ts'
import { withLongIntegers } from './json-changes.ts'
import { MAX_DEPTH, tooDeep } from './json-depth.ts'

/** Encodes and decodes the payloads of a queue. */
export interface Codec<T> {
  /** Stored with the queue. Give a codec a new name when it writes another format. */
  readonly name: string
  /** Throws a `PayloadError` for a value that `decode` would not return unchanged. */
  encode(value: T): Uint8Array
  decode(bytes: Uint8Array): T
}

/**
 * A codec whose functions may be async, such as one that compresses or encrypts.
 *
 * An error of `decode` turns the message into a dead letter. While a service that the codec needs is down, throw a `RetryAfter` instead, or
 * a `BackendUnavailableError` for a wait of 1 s. No message then loses an attempt. The same holds for a schema.
 *
 * | the outage hits | what happens |
 * |---|---|
 * | a payload in a worker | The message returns to its position. That worker warns, and claims nothing during the wait |
 * | a handler's result, or `deadLetter({ to })` | The worker keeps the message, and encodes again after the wait |
 * | `forward` or `enqueue` in a handler | The handler runs again, as after its own `RetryAfter` |
 * | a value of a run | The run tries again later. A closure whose result could not be encoded runs again, with the same `id` |
 * | `receive`, `take` or a reply | The call waits, and rejects at its timeout |
 * | any other call | The call rejects with the error. The HTTP API responds with status 503 |
 */
export interface AsyncCodec<T> {
  readonly name: string
  encode(value: T): Uint8Array | PromiseLike<Uint8Array>
  decode(bytes: Uint8Array): T | PromiseLike<T>
}

export interface JsonOptions {
  /** With `false`, the codec stores what `JSON.stringify` writes, instead of refusing a value that JSON would change. Default true. */
  readonly strict?: boolean
}

/**
 * With `strict: false`, the codec for all values that `JSON.stringify` can write. A handler then gets a `Date` as a string, an instance
 * as a plain object, and `NaN` as `null`. A cycle, a `bigint`, a `Set` or a `Map` with content, and `undefined` itself cause a `PayloadError`.
 *
 * The stored format is that of `json()`, so only the writer needs this codec. A `schema` checks the value that the handler will get.
 *
 * @example
 * ```ts
 * const mails = new Queue('mails', { backend, codec: json({ strict: false }) })
 * await mails.enqueue({ sentAt: new Date(0) }) // stores {"sentAt":"1970-01-01T00:00:00.000Z"}
 * ```
 */
export function json<T = unknown>(options: JsonOptions | undefined): Codec<T>
/**
 * The codec for JSON values: objects, arrays, strings, finite numbers, booleans and null.
 *
 * It refuses all values that JSON would change, such as a `Date`, a `Map`, an instance of a class or `NaN`. The `PayloadError`
 * names the path to the value. It also refuses more than 5,000 levels of objects and arrays. As in JSON, it leaves out a
 * property that is `undefined`, a symbol as a key, and the named properties of an array.
 *
 * It decodes UTF-8, and refuses other bytes. An integer beyond 2^53 from HTTP, the CLI, SQL or a broker arrives as a string, while a
 * `number` that this codec has stored comes back as a `number`. A fraction with more digits than a `number` holds arrives as the nearest
 * one, and a worker warns with the code `MILLRACE_PAYLOAD_CHANGED`. It does not warn of an exponent out of range, or of the 16th and
 * 17th digit of a fraction below 10¹³.
 */
export function json<T = unknown>(): Codec<T>
export function json(options?: JsonOptions): Codec<unknown> {
  return checkOptions(options, 'json', { strict: boolean })?.strict === false ? LOOSE_JSON_CODEC : JSON_CODEC
}

/** The codec for bytes. Stores any `Uint8Array` as it is. */
export function bytes(): Codec<Uint8Array> {
  return BYTES_CODEC
}

/** `JSON.stringify` compares each container with all containers around it, so it gets only values of so many levels. */
const MAX_SIMPLE_DEPTH = 64

/** A value in its stored form. Millrace passes it on byte for byte, because a decode could round its numbers. */
export class Encoded {
  readonly bytes: Uint8Array

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }
}

/** Says whether a codec only stands in for one that this process lacks. It decodes for display, and not for a store. */
export function isStandIn(codec: object): boolean {
  return 'isStandIn' in codec
}

/** Returns the codec if the program has written it. Such a codec may encrypt. @internal */
export function ownCodec<C extends { readonly name: string }>(codec: C | undefined): C | undefined {
  return codec && codec.name !== 'json' && codec.name !== 'bytes' && !isStandIn(codec) ? codec : undefined
}

/** Drops a byte order mark, and throws for bytes that are no UTF-8. @internal */
export const UTF8 = new TextDecoder('utf-8', { fatal: true })

/** Returns `undefined` for bytes that are no UTF-8. @internal */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return UTF8.decode(bytes)
  } catch {
    return undefined
  }
}

/** `json()`, for the path of each message. */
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

/** `JSON.stringify` writes `{}` for a `Set` or a `Map`, whatever that holds. */
function refuseCollection(name: string, value: unknown): unknown {
  if (!(value instanceof Set || value instanceof Map) || value.size === 0) return value
  const where = name === '' ? 'is' : `has, at ${describeValue(name)},`
  const problem = `${where} a ${value[Symbol.toStringTag]}, whose content JSON drops. Convert it to an array or a plain object`
  throw new PayloadError('payload', value, problem)
}

/** Encodes as `JSON.stringify` does. A `PayloadError` names `field`. */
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

/** Encodes as `json()` does. A `PayloadError` names `field`, and the `option` that takes another codec for this field. */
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
    // A copy, so that a caller who reuses the buffer does not change what is stored.
    return new Uint8Array(value)
  },
  decode(stored) {
    return new Uint8Array(stored)
  },
}

/**
 * A buffer of the same memory.
 *
 * @internal The published types must not need those of Node.
 */
export function asBuffer(stored: Uint8Array): Buffer {
  return stored instanceof Buffer ? stored : Buffer.from(stored.buffer, stored.byteOffset, stored.byteLength)
}

/** Writes a value as JSON, with the text of each `Encoded` in it as it is. Throws a `PayloadError` where `json()` does. */
export function stringify(value: unknown): string {
  return isSimple(value, 0) ? JSON.stringify(value) : new Writer('payload').write(value)
}

/** Wraps stored bytes for `stringify`, on one line. Returns `undefined` if they are no JSON in UTF-8. */
export function storedJson(bytes: Uint8Array): Encoded | undefined {
  try {
    const text = UTF8.decode(bytes)
    JSON.parse(text)
    // JSON has a line break only between its tokens.
    return new Encoded(Buffer.from(text.replace(/[\r\n]/g, '')))
  } catch {
    return undefined
  }
}

/** Whether `JSON.stringify` writes a value quickly and without a change. Nearly all payloads are such values. */
function isSimple(value: unknown, depth: number): boolean {
  if (typeof value === 'object' && value !== null) return depth < MAX_SIMPLE_DEPTH && hasSimpleItems(value, depth + 1)
  return isScalar(value) && !Object.is(value, -0)
}

/** A function of its own, so that the compiler can inline `isSimple`, and a scalar costs no call. */
function hasSimpleItems(value: object, depth: number): boolean {
  if (!isContainer(value)) return false
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index += 1) if (!isSimple(value[index], depth)) return false
    return true
  }
  // Faster than `Object.keys`. An inherited name can only send the value to the `Writer`, which ignores that name.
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
  // The prototype of plain objects is the one whose own prototype is null, in every realm.
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null
}

/** A container whose end is not written yet. */
interface Level {
  readonly container: Container
  /** `undefined` for an array. */
  readonly names: readonly string[] | undefined
  readonly length: number
  index: number
}

/** Writes all other values, or names the part at fault. It has a stack of its own, so `MAX_DEPTH` holds for every caller. */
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
