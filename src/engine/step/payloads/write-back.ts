/**
 * The only code that writes into a payload. `inputs.ts` uses it as a last resort, and decision 0028 says why.
 */
import { isDate, isMap, isSet } from 'node:util/types'
import type { Fields } from './fields.ts'
import { fill } from './rebuild.ts'

/** Gives an object its recorded fields again. A frozen object stays as it is. */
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

/** Keeps getters, and runs no setter. */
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
