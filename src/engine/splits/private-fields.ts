/**
 * Reads the `#private` fields of a class instance through its getters. It is used for the items, such as rows, into
 * which `flatMapPayload` or `mapParts` splits a message, when they are hashed or converted to JSON. Without these
 * fields, all instances of such a class would look alike.
 */
import { isDate } from 'node:util/types'
import { PRIVATE_ACCESS } from '../step/payloads/fields.ts'

/**
 * Returns the values of the getters that read `#private` fields. Objects other than dates and bytes are omitted,
 * because they could refer back to the instance.
 */
export function privateFieldsOf(instance: object): Record<string, unknown> {
  const fields: Record<string, unknown> = {}
  for (const name of privateGettersOf(Object.getPrototypeOf(instance))) {
    try {
      const value: unknown = instance[name as keyof object]
      if (typeof value !== 'object' || isDate(value) || ArrayBuffer.isView(value)) fields[name] = value
      else if (value instanceof Promise) value.catch(() => {})
    } catch {
      // The getter of an invalid row may throw. Ignore that here, because the downstream steps will report it.
    }
  }
  return fields
}

const gettersOfClasses = new WeakMap<object, readonly string[]>()

function privateGettersOf(prototype: object | null): readonly string[] {
  if (!prototype || !Object.getPrototypeOf(prototype)) return []
  const known = gettersOfClasses.get(prototype)
  if (known) return known
  const getters = Object.entries(Object.getOwnPropertyDescriptors(prototype))
    .filter(([, { get }]) => get && PRIVATE_ACCESS.test(String(get)))
    .map(([name]) => name)
    .concat(privateGettersOf(Object.getPrototypeOf(prototype)))
  gettersOfClasses.set(prototype, getters)
  return getters
}

/** Whether the value, or its first element if it is an array, is an instance of a class with `#private` members. */
export function hasPrivateMembers(item: unknown): boolean {
  const row: unknown = Array.isArray(item) ? item[0] : item
  return typeof row === 'object' && row !== null && PRIVATE_ACCESS.test(String(row.constructor))
}
