/**
 * Reads and writes the fields of one object, without running user code.
 */
import { isDate, isMap, isProxy, isSet } from 'node:util/types'

/** The items of an array, the time of a date, or else names and values in turn. */
export type Fields = readonly unknown[]

/** A proxy could run user code at each read. */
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

/** A `Response` and an iterator count too. */
export function isStream(object: object): boolean {
  return Symbol.asyncIterator in object || 'bodyUsed' in object || (Symbol.iterator in object && 'next' in object)
}

/** Returns `undefined` for more than `max` fields. Calls no getter, because a getter may do work. */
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

/** Returns a new object of the same kind, for `write` to fill. */
export function blankOf(data: object): object {
  if (Array.isArray(data)) return []
  if (isDate(data)) return structuredClone(data)
  if (isSet(data)) return new Set()
  if (isMap(data)) return new Map()
  // A record has no getters and no symbols.
  return Object.create(Object.getPrototypeOf(data), Object.getOwnPropertyDescriptors(data))
}

export function write(object: object, fields: Fields): void {
  if (isDate(object)) object.setTime(fields[0] as number)
  else if (Array.isArray(object)) {
    Reflect.set(object, 'length', fields.length)
    for (const [index, value] of fields.entries()) Reflect.set(object, index, value)
  } else if (isSet(object)) {
    object.clear()
    for (const value of fields) object.add(value)
  } else if (isMap(object)) {
    object.clear()
    for (let at = 0; at < fields.length; at += 2) object.set(fields[at], fields[at + 1])
  } else writeProperties(object, fields)
}

function writeProperties(object: object, fields: Fields): void {
  const descriptors = Object.getOwnPropertyDescriptors(object)
  for (const name of Object.keys(object)) Reflect.deleteProperty(object, name)
  for (let at = 0; at < fields.length; at += 2) {
    const [name, value] = [fields[at] as string, fields[at + 1]]
    const now = Object.hasOwn(descriptors, name) ? descriptors[name] : undefined
    const field = { value, writable: true, enumerable: true, configurable: true }
    Reflect.defineProperty(object, name, now && !('value' in now) ? now : field)
  }
}
