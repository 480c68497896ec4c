/**
 * Computes fingerprints: hashes of one item of a split message, such as a row of a file, together with its index. With
 * the option `resumable`, a later delivery skips the finished items, and uses the fingerprints to verify that they are
 * still the same items. They guard against accidental changes, not against attacks.
 *
 * The hash walks the value itself, because `JSON.stringify` would take longer than all other work on an item, and would
 * give every `Map` the same text.
 *
 * The hashes are stored with messages, and determine the ids of the items that `setAside` enqueues. So an existing hash
 * formula must never change. Formula 1 comes from version 0.8.0. Formula 2 gives the same hash for most items, but also
 * reads private fields and errors. It also hashes large values inside an item separately, so that their hash can be
 * cached when several items share them.
 */
import { isAnyArrayBuffer, isMap, isSet } from 'node:util/types'
import { describeValue, PipelineError } from '../../contract/errors/errors.ts'
import { privateFieldsOf } from './private-fields.ts'

/** Each fingerprint is a whole number below this one. */
export const FINGERPRINTS = 2 ** 48

const MAX_DEPTH = 200
/** A value is large if it has more characters, bytes and fields than this. */
const MAX_SMALL_SIZE = 4_096
const KINDS = { text: -1, number: -2, other: -3, bytes: -4, list: -5, fields: -6, end: -7, large: -8 }
const bitsOfNumber = new DataView(new ArrayBuffer(8))

/**
 * Hashes an item, such as a row, and its index with the older of the two formulas (formula 1). Throws a `PipelineError`
 * if the item's content cannot be read, because a changed item would then be mistaken for a finished one.
 */
export function fingerprintOf(index: number, item: unknown): number {
  return new Hash(undefined).add(index, 0).add(item, 0).digest()
}

/** Hashes the items, such as rows, into which one delivery of a message is split. */
export class Fingerprints {
  readonly formula: 1 | 2
  readonly #large = new LargeValues()

  constructor(formula: 1 | 2) {
    this.formula = formula
  }

  /** Returns the hash of an item and its index. Throws a `PipelineError` if the item's content cannot be read. */
  of(index: number, item: unknown): number {
    return this.formula === 1 ? fingerprintOf(index, item) : new Hash(this.#large).add(index, 0).add(item, 0).digest()
  }
}

/**
 * Caches the hashes of large values during one delivery. A `WeakMap` cannot have strings as keys, so only the last
 * string is cached.
 */
class LargeValues {
  readonly #ofObjects = new WeakMap<object, number>()
  #text = ''
  #ofText = 0

  /** Returns the cached hash of a large value, computing it if necessary. Returns `undefined` for a small value. */
  hashOf(value: string | object, depth: number): number | undefined {
    if (typeof value === 'string') return value.length > MAX_SMALL_SIZE ? this.#hashOfText(value) : undefined
    if (!this.#ofObjects.has(value) && roomAfter(value, MAX_SMALL_SIZE, depth) < 0)
      this.#ofObjects.set(value, new Hash(this).addContent(value, depth).digest())
    return this.#ofObjects.get(value)
  }

  #hashOfText(text: string): number {
    if (text !== this.#text) this.#ofText = fingerprintOf(0, text)
    this.#text = text
    return this.#ofText
  }
}

/** Returns `room` minus the size of the value. Stops reading once the result is negative. */
function roomAfter(value: unknown, room: number, depth: number): number {
  if (typeof value === 'string') return room - value.length - 1
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return room - 1
  if (ArrayBuffer.isView(value) || isAnyArrayBuffer(value)) return room - value.byteLength - 1
  const isList = Array.isArray(value) || isMap(value) || isSet(value)
  let left = room - 1
  for (const each of isList ? (value as Iterable<unknown>) : Object.values(value)) {
    if (left < 0) break
    left = roomAfter(each, left, depth + 1)
  }
  return left
}

/** Two multiplicative hashes of 32 bits. */
class Hash {
  readonly large: LargeValues | undefined
  #low = 1
  #high = 2

  /**
   * `large` caches the hashes of large inner values. It is `undefined` for the older formula 1, which does not hash
   * them separately.
   */
  constructor(large: LargeValues | undefined) {
    this.large = large
  }

  add(value: unknown, depth: number): this {
    const isInner = depth > 0 && (typeof value === 'string' || (typeof value === 'object' && value !== null))
    const ofLarge = isInner ? this.large?.hashOf(value, depth) : undefined
    if (ofLarge === undefined) return this.addContent(value, depth)
    this.#mix(KINDS.large)
    this.#addNumber(ofLarge)
    return this
  }

  addContent(value: unknown, depth: number): this {
    if (typeof value === 'string') this.#addText(KINDS.text, value)
    else if (typeof value === 'number' && !Number.isNaN(value)) this.#addNumber(value)
    else if (typeof value === 'object' && value !== null) this.#addObject(value, depth + 1)
    else if (typeof value !== 'function') this.#addText(KINDS.other, String(value))
    else if (depth === 0) refuse('a function')
    return this
  }

  digest(): number {
    this.#mix(KINDS.end)
    this.#mix(KINDS.end)
    return (this.#high >>> 16) * 2 ** 32 + (this.#low >>> 0)
  }

  #addObject(value: object, depth: number): void {
    if (depth > MAX_DEPTH) refuse('an item that contains itself')
    if (Array.isArray(value)) this.#addList(value, depth)
    else if (Object.getPrototypeOf(value) === Object.prototype) this.#addFields(value, depth)
    else if (ArrayBuffer.isView(value)) this.#addBytes(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
    else if (isAnyArrayBuffer(value)) this.#addBytes(new Uint8Array(value))
    else if (isMap(value) || isSet(value)) this.#addList(value as Iterable<unknown>, depth)
    else if ('toJSON' in value && typeof value.toJSON === 'function') this.add(value.toJSON(), depth)
    else if (!hidesContent(value)) this.#addInstance(value, depth)
    else if (this.large && hasOwnText(value)) this.#addText(KINDS.other, String(value))
    else refuse(`${describeValue(value)}, which shows no fields`)
    this.#mix(KINDS.end)
  }

  #addInstance(value: object, depth: number): void {
    this.#addFields(value, depth)
    if (this.large) this.#addFields(privateFieldsOf(value), depth)
  }

  #addFields(value: object, depth: number): void {
    for (const name in value) {
      this.#addText(KINDS.fields, name)
      this.add(value[name as keyof object], depth)
    }
  }

  #addList(values: Iterable<unknown>, depth: number): void {
    this.#mix(KINDS.list)
    for (const value of values) this.add(value, depth)
  }

  #addBytes(bytes: Uint8Array): void {
    this.#mix(KINDS.bytes)
    for (let at = 0; at < bytes.length; at += 1) this.#mix(bytes[at] as number)
  }

  #addText(kind: number, text: string): void {
    this.#mix(kind)
    for (let at = 0; at < text.length; at += 1) this.#mix(text.charCodeAt(at))
  }

  #addNumber(value: number): void {
    bitsOfNumber.setFloat64(0, value)
    this.#mix(KINDS.number)
    for (let at = 0; at < 8; at += 2) this.#mix(bitsOfNumber.getUint16(at))
  }

  #mix(code: number): void {
    this.#low = Math.imul(this.#low ^ (this.#low >>> 15) ^ code, 0x85ebca6b)
    this.#high = Math.imul(this.#high ^ (this.#high >>> 13) ^ code, 0xc2b2ae35)
  }
}

/**
 * Whether the value is a class instance without enumerable fields. Plain objects of any realm are recognised by having
 * at most one prototype.
 */
function hidesContent(value: object): boolean {
  const prototype = Object.getPrototypeOf(value)
  return prototype !== null && Object.getPrototypeOf(prototype) !== null && Object.keys(value).length === 0
}

/**
 * Whether `String(value)` shows the content, as for an `Error` or a `RegExp`. Most other classes give only
 * `[object Name]`.
 */
function hasOwnText(value: object): boolean {
  return typeof value.toString === 'function' && !String(value).startsWith('[object ')
}

function refuse(found: string): never {
  throw new PipelineError(
    `a resumable split cannot compare ${found}. flatMapPayload and mapParts compare items to recognise the finished ` +
      "ones after a redelivery. Pass resumable: { by }, and return the item's id",
  )
}
