/**
 * Builds the advice at the end of a `PayloadError`, when the `json()` codec has rejected a payload. `codec.ts` calls
 * it. The advice depends on the rejected value. The user may have to convert the value, or use
 * `json({ strict: false })`. If the value is a database connection or transaction, the user probably meant to enqueue
 * inside that transaction.
 */

/**
 * Returns the sentence to append to the error, or `''` if even `JSON.stringify` cannot serialise the payload.
 *
 * It suggests `strict: false` only if that would preserve the content of every value in the payload, not just of the
 * `refused` one.
 */
export function remedyFor(payload: unknown, refused: unknown, option: string): string {
  if (typeof Object(refused).query === 'function')
    return '. To join a transaction, call ackWithin or enqueueWithin, with the client as the first argument'
  const damaged: unknown[] = []
  function note(this: Readonly<Record<string, unknown>>, name: string, written: unknown): unknown {
    const value = ArrayBuffer.isView(this[name]) ? this[name] : written
    if (!losesContent(value)) return written
    damaged.push(value)
    return null
  }
  try {
    if (JSON.stringify(payload, note) === undefined) return ''
  } catch {
    return ''
  }
  const [first] = damaged
  if (first === undefined) return `. To store what JSON.stringify writes, set ${option}: json({ strict: false })`
  const isBytes = ArrayBuffer.isView(first) || first instanceof ArrayBuffer
  const form = isBytes ? 'a string, such as base64' : 'an array or a plain object'
  const type: string = Object.getPrototypeOf(first)?.constructor?.name || 'object'
  return first === refused
    ? `. Convert it to ${form}`
    : `. Convert it to a JSON value, and also convert each ${type} in the payload`
}

/**
 * Whether `JSON.stringify` would drop this value's content. It writes only own properties, so it loses the content of a
 * `Set`, an `Error`, or a class with private fields.
 */
function losesContent(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  if (Object.prototype.toString.call(value) !== '[object Object]') return true
  const isInstance = Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) !== null
  return isInstance && Object.keys(value).length === 0
}
