/**
 * The rule by which all operators compare the results of their option `by`.
 */

/** An array is a compound key, such as `[tenant, table]`. */
export type Key = string | number | undefined | readonly (string | number | boolean | null | undefined)[]

/** Makes text of an array of primitives, so that equal arrays are one key. Returns any other value as it is. */
export function comparable(key: unknown): unknown {
  if (!Array.isArray(key) || key.some((member) => Object(member) === member)) return key
  return `[${key.map((member) => (typeof member === 'string' ? JSON.stringify(member) : String(member)))}]`
}
