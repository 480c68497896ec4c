/**
 * Builds copies of objects from their recorded fields, and decides which objects can be copied safely. `original.ts`
 * and `copied-parts.ts` use it to give a repeated call an unchanged payload.
 */
import { EventEmitter } from 'node:events'
import { isDate, isMap, isSet } from 'node:util/types'
import { type Fields, isData, isStream, PRIVATE_ACCESS } from './fields.ts'

export interface Recorded {
  readonly object: object
  readonly fields: Fields
}

/**
 * Builds a new object from each snapshot, and returns a map from each original to its copy. A reference between two of
 * the originals becomes a reference between their copies.
 */
export function rebuild(records: readonly Recorded[]): Map<unknown, object> {
  const copies = new Map<unknown, object>(records.map(({ object }) => [object, blankOf(object)]))
  const copyOf = (value: unknown): unknown => copies.get(value) ?? value
  for (const { object, fields } of records) {
    const copy = copyOf(object) as object
    fill(copy, fields.map(copyOf))
    Object.defineProperties(copy, unrecordedOf(object))
    // Set the prototype last, so that `fill` runs no setter and no method of a subclass.
    Object.setPrototypeOf(copy, Object.getPrototypeOf(object))
  }
  return copies
}

/**
 * Returns the snapshots in `records`, plus each snapshot in `all` whose object refers to one of their objects, directly
 * or indirectly.
 */
export function withReferrers(records: readonly Recorded[], all: readonly Recorded[]): Recorded[] {
  const referrers = new Map<unknown, Recorded[]>(all.map(({ object }) => [object, []]))
  for (const each of all) for (const value of each.fields) referrers.get(value)?.push(each)
  const found = new Set(records)
  for (const { object } of found) for (const each of referrers.get(object) ?? []) found.add(each)
  return [...found]
}

/**
 * Whether a new object with the same fields would behave like this one. That is not so for an object with hidden state,
 * such as a connection or an instance with a `#private` field.
 */
export function canRebuild(object: object): boolean {
  if (isStream(object) || object instanceof EventEmitter) return false
  const classes = classSourcesOf(object)
  if (classes.some((source) => PRIVATE_ACCESS.test(source) || source.includes('.get(this)'))) return false
  if (isData(object)) return true
  // A function in a field may be bound to the original: on a copy, `save = () => db.save(this)` would save the
  // original.
  const hasBoundMethod = Object.values(Object.getOwnPropertyDescriptors(object)).some(
    ({ value }) => typeof value === 'function',
  )
  return !hasBoundMethod && !classes.some((source) => source.includes('[native code]'))
}

/** The source texts of the object's class and its base classes, without `Object`. */
function classSourcesOf(object: object): string[] {
  const prototype: object | null = Object.getPrototypeOf(object)
  if (!prototype || !Object.getPrototypeOf(prototype)) return []
  const ownClass: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value
  return [
    typeof ownClass === 'function' ? Function.prototype.toString.call(ownClass) : '',
    ...classSourcesOf(prototype),
  ]
}

function blankOf(object: object): object {
  if (Array.isArray(object)) return []
  if (isDate(object)) return structuredClone(object)
  if (isSet(object)) return new Set()
  return isMap(object) ? new Map() : Object.create(null)
}

export function fill(copy: object, fields: Fields): void {
  if (Array.isArray(copy)) Object.assign(copy, fields)
  else if (isDate(copy)) copy.setTime(fields[0] as number)
  else if (isSet(copy)) for (const value of fields) copy.add(value)
  else if (isMap(copy)) for (let at = 0; at < fields.length; at += 2) copy.set(fields[at], fields[at + 1])
  else for (let at = 0; at < fields.length; at += 2) Reflect.set(copy, fields[at] as string, fields[at + 1])
}

/**
 * Returns the properties that a snapshot omits: getters, symbols, non-enumerable fields, and extra named fields on an
 * array, a `Map` or the like. A copy gets their current values.
 */
function unrecordedOf(object: object): PropertyDescriptorMap {
  const all: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(object)
  if (isDate(object) || isSet(object) || isMap(object)) return all
  const recorded = Array.isArray(object)
    ? ['length', ...Array.prototype.keys.call(object)]
    : Object.keys(object).filter((name) => all[name]?.writable !== undefined)
  for (const name of recorded) delete all[name]
  return all
}
