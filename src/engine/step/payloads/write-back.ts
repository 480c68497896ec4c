/**
 * Undoes a call's changes to a payload by writing the recorded fields back. This is the only code that mutates a user's
 * payload. `inputs.ts` uses it as a last resort, for objects that cannot be copied. Decision 0028 in `docs/decisions`
 * has the reasons.
 */
import { isDate, isMap, isSet } from 'node:util/types'
import type { Fields } from './fields.ts'
import { fill } from './rebuild.ts'

/** Restores an object's fields from a snapshot. A frozen object stays as it is. */
export function writeBack(object: object, fields: Fields): void {
  if (Array.isArray(object)) {
    Reflect.set(object, 'length', fields.length)
    for (const [index, value] of fields.entries()) Reflect.set(object, index, value)
  } else if (isSet(object) || isMap(object)) {
    object.clear()
    fill(object, fields)
  } else if (isDate(object)) fill(object, fields)
  else writeProperties(object, fields)
}

/** Replaces the object's properties with those of a snapshot. Accessor properties are kept, and no setter runs. */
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
