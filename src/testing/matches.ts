/**
 * Compares what a pipeline has emitted with what a test expects: deeply and strictly, except for the parts of an error that a test
 * cannot write.
 */
import { isDeepStrictEqual, types } from 'node:util'

/** `outer` has the actual objects that contain this one, and ends a cycle. */
export function matches(actual: unknown, expected: unknown, outer: readonly unknown[] = []): boolean {
  if (isDeepStrictEqual(actual, expected)) return true
  if (!hasFields(actual) || !hasFields(expected)) return false
  if (isError(actual) && describesError(expected))
    return Object.entries(expected).every(([name, value]) => matches(Reflect.get(actual, name), value))
  if (Object.getPrototypeOf(actual) !== Object.getPrototypeOf(expected)) return false
  if (outer.includes(actual)) return true

  const [given, wanted] = [fieldsOf(actual), fieldsOf(expected)]
  for (const name of unwrittenIn(expected)) for (const fields of [given, wanted]) fields.delete(name)
  const path = [...outer, actual]
  return (
    given.size === wanted.size &&
    [...wanted].every(([name, value]) => given.has(name) && matches(given.get(name), value, path))
  )
}

/** `{ name: 'AbortError' }` stands for each error that has the fields which it names. */
function describesError(expected: object): boolean {
  return Object.getPrototypeOf(expected) === Object.prototype && 'name' in expected
}

/** Other objects, such as a `Date`, keep their state where `fieldsOf` cannot see it. */
export function hasFields(value: unknown): value is object {
  return isError(value) || /^\[object (Object|Array|Map|Set)]$/.test(Object.prototype.toString.call(value))
}

/** Returns the fields that count in a comparison. */
export function fieldsOf(value: object): Map<PropertyKey, unknown> {
  const own = Reflect.ownKeys(value).filter((name) => Object.prototype.propertyIsEnumerable.call(value, name))
  const hidden = isError(value) ? ['name', 'message', 'cause', 'errors'].filter((name) => name in value) : []
  const fields = new Map<PropertyKey, unknown>([...hidden, ...own].map((name) => [name, Reflect.get(value, name)]))
  // The errors of RxJS have their stack as a field.
  if (isError(value)) fields.delete('stack')
  if (Array.isArray(value)) fields.set('length', value.length)
  if (types.isMap(value) || types.isSet(value)) fields.set('entries', [...value])
  return fields
}

/** An abort adds a `cause`, and `timeout` an `info`, where `new TimeoutError()` has `null`. They count only if the test writes them. */
function unwrittenIn(expected: object): string[] {
  if (!isError(expected)) return []
  const optional = expected.name === 'TimeoutError' ? ['cause', 'info'] : ['cause']
  return optional.filter((name) => (Reflect.get(expected, name) ?? null) === null)
}

/** The errors of RxJS are not native, and in Jest those of Node have another `Error`. */
function isError(value: unknown): value is Error {
  return value instanceof Error || Error.isError(value)
}
