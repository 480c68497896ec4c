/**
 * Notices that user code changes payloads in place, so that a repeat can get the payload as it was.
 *
 * A copy of each payload would slow every pipeline for the sake of a few. So a step records only a sample of its payloads, until one of
 * them has changed. From then on it records all.
 */
import { isDate, isProxy } from 'node:util/types'

/** After its start, and after each failure, a step records all payloads until so many fields have come back unchanged. */
const FIRST_FIELDS = 4_000
/** Later it records the payloads of one call in so many. */
const SAMPLE_EVERY = 100
/** A record watches about so many names and values in the objects that other payloads may share. */
const MAX_SHARED_FIELDS = 100

export class Originals {
  #fieldsToRecord = FIRST_FIELDS
  #calls = 0

  /** Whether to record the payloads of the next call. */
  wantsRecords(): boolean {
    return this.#fieldsToRecord > 0 || ++this.#calls % SAMPLE_EVERY === 0
  }

  /** Returns `undefined` for a payload that has no fields to change. `ownsAll`: no other payload shares an object with this one. */
  record(payload: unknown, ownsAll: boolean): Original | undefined {
    if (hasFields(payload)) return new Original(payload, ownsAll)
    this.#fieldsToRecord -= 1
    return undefined
  }

  onFailure(): void {
    this.#fieldsToRecord = Math.max(this.#fieldsToRecord, FIRST_FIELDS)
  }

  /** Call it when user code has had the payload. */
  learnFrom(original: Original): void {
    if (!Number.isFinite(this.#fieldsToRecord)) return
    this.#fieldsToRecord = original.hasChanged ? Number.POSITIVE_INFINITY : this.#fieldsToRecord - 1 - original.size
  }
}

/** Even to count the fields of such an object takes long. */
const tooLarge = new WeakSet<object>()

/**
 * The fields of one payload at one instant. An object inside a part may belong to other parts too, as a counter of the whole file does.
 * So a part owns only its own fields and dates, and the rows of an array. The record watches the other objects, but never restores them.
 */
export class Original {
  size = 0
  readonly #records = new Map<object, Fields>()
  readonly #owned = new Set<object>()

  constructor(
    readonly payload: object,
    ownsAll: boolean,
  ) {
    const shared = new Set<object>()
    this.#owned.add(payload)
    for (const object of this.#owned) {
      const ownsChildren = ownsAll || (object === payload && Array.isArray(object))
      this.#record(object, ownsChildren ? this.#owned : shared)
    }
    const maxSize = this.size + MAX_SHARED_FIELDS
    for (const object of shared) {
      if (this.size >= maxSize) break
      if (!tooLarge.has(object) && this.#record(object, shared) > MAX_SHARED_FIELDS) tooLarge.add(object)
    }
  }

  get hasChanged(): boolean {
    for (const [object, fields] of this.#records) if (!isSame(fieldsOf(object), fields)) return true
    return false
  }

  /** Undoes the changes of the objects that the payload owns, in place. */
  restore(): void {
    for (const object of this.#owned) {
      const fields = this.#records.get(object) as Fields
      // An instance of a class may have private state that depends on its fields.
      if ((isDate(object) || isPlain(object)) && !isSame(fieldsOf(object), fields)) write(object, fields)
    }
  }

  /** Adds the objects in this one to `children`, and returns the size of its record. */
  #record(object: object, children: Set<object>): number {
    const fields = fieldsOf(object)
    this.#records.set(object, fields)
    this.size += fields.length
    const isChild = Array.isArray(object) ? hasFields : isPlain
    for (const value of isPlain(object) ? fields : []) {
      if (isDate(value) && this.#owned.has(object)) this.#owned.add(value)
      else if (isChild(value)) children.add(value)
    }
    return fields.length
  }
}

/** The items of an array, the time of a date, or the names and the values of an object in turn. */
type Fields = readonly unknown[]

/** A proxy could run user code at each read. */
function hasFields(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value) && !isProxy(value)
}

export function isPlain(value: unknown): value is object {
  if (!hasFields(value)) return false
  const prototype = Object.getPrototypeOf(value)
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null
}

/** Calls no getter, because a getter may do work. */
function fieldsOf(object: object): Fields {
  if (Array.isArray(object)) return Array.from(object)
  if (isDate(object)) return [object.getTime()]
  const fields: unknown[] = []
  for (const name of Object.keys(object)) fields.push(name, Object.getOwnPropertyDescriptor(object, name)?.value)
  return fields
}

export function hasSameFields(one: object, other: object): boolean {
  return isSame(fieldsOf(one), fieldsOf(other))
}

function isSame(one: Fields, other: Fields): boolean {
  return one.length === other.length && one.every((value, at) => Object.is(value, other[at]))
}

function write(object: object, fields: Fields): void {
  if (isDate(object)) return void object.setTime(fields[0] as number)
  if (Array.isArray(object)) {
    Reflect.set(object, 'length', fields.length)
    for (const [index, value] of fields.entries()) Reflect.set(object, index, value)
    return
  }
  const descriptors = Object.getOwnPropertyDescriptors(object)
  for (const name of Object.keys(object)) Reflect.deleteProperty(object, name)
  for (let at = 0; at < fields.length; at += 2) {
    const [name, value] = [fields[at] as string, fields[at + 1]]
    const now = Object.hasOwn(descriptors, name) ? descriptors[name] : undefined
    const field = { value, writable: true, enumerable: true, configurable: true }
    Reflect.defineProperty(object, name, now && !('value' in now) ? now : field)
  }
}
