/**
 * Takes shallow snapshots of an object's fields, and compares them, without running user code such as getters.
 * `original.ts` uses these snapshots to detect that a call has mutated its payload.
 */
import { isDate, isMap, isProxy, isSet } from 'node:util/types'

/** A shallow snapshot: the items of an array, the time of a date, or otherwise alternating names and values. */
export type Fields = readonly unknown[]

/**
 * Matches source code that uses a `#private` field. A compiler for an older target turns `this.#id` into a call such as
 * `__privateGet`.
 */
export const PRIVATE_ACCESS = /\.#|_(classP|p)rivate/

/**
 * Whether a value is an object whose fields can be recorded. Proxies are excluded, because reading one could run user
 * code.
 */
export function hasFields(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value) && !isProxy(value)
}

export function isPlain(value: unknown): value is object {
  if (!hasFields(value)) return false
  const prototype = Object.getPrototypeOf(value)
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null
}

export function isData(object: object): boolean {
  return isPlain(object) || isDate(object) || isMap(object) || isSet(object)
}

/** Whether reading the object uses it up: an async iterable, an iterator or a `Response`. */
export function isStream(object: object): boolean {
  return Symbol.asyncIterator in object || 'bodyUsed' in object || (Symbol.iterator in object && 'next' in object)
}

/**
 * Returns a shallow snapshot of the object's fields, or `undefined` if it would have more than `max` entries. Calls no
 * getter, because a getter may have side effects.
 */
export function fieldsOf(object: object, max = Number.POSITIVE_INFINITY): Fields | undefined {
  if (Array.isArray(object)) return object.length > max ? undefined : Array.from(object)
  if (Object.getPrototypeOf(object) !== Object.prototype) {
    if (isDate(object)) return [object.getTime()]
    if (isSet(object) || isMap(object)) return object.size > max ? undefined : [...object.entries()].flat()
  }
  const names = Object.keys(object)
  if (2 * names.length > max) return undefined
  const fields = new Array<unknown>(2 * names.length)
  let at = 0
  for (const name of names) {
    fields[at++] = name
    fields[at++] = Object.getOwnPropertyDescriptor(object, name)?.value
  }
  return fields
}

export function hasSameFields(one: object, other: object): boolean {
  return isSame(fieldsOf(one), fieldsOf(other))
}

export function isSame(one: Fields = [], other: Fields = []): boolean {
  return one.length === other.length && one.every((value, at) => Object.is(value, other[at]))
}
