/**
 * Removes the parts of errors that may quote a payload, for `hidePayloads`.
 *
 * The store keeps an error as plain text, which a worker of any release may have written. Causes and failed steps put one error
 * into another. So this goes by words: those of `DecodeError` and `SchemaError`, and the names of the other errors that quote a value.
 */

/** A `RequestFailedError` repeats an error without its name. A bundler may number a class, and `groupOf` makes a `#` of that. */
const QUOTE =
  /(cannot be decoded|does not fit the schema|(?:Payload|InvalidOption|RequestFailed|Syntax)Error[\d#]*): .*/s

/** Users choose the names inside these fields. So a name such as `key` says nothing about its value there. */
const NAMED_BY_USERS = new Set(['undoReasons', 'headers'])

/** Copies a text, or an answer that holds no `Encoded`. Each text ends where a quote may begin. Ids and keys stay whole. */
export function withoutQuotes<T>(value: T): T {
  return copy(value, false) as T
}

function copy(value: unknown, isNamedByUsers: boolean): unknown {
  if (typeof value === 'string') return value.replace(QUOTE, '$1: (hidden)')
  if (Array.isArray(value)) return value.map(withoutQuotes)
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value
  const fields = Object.entries(value).map(([name, each]) => [
    name,
    !isNamedByUsers && (name === 'id' || name === 'key') ? each : copy(each, NAMED_BY_USERS.has(name)),
  ])
  return Object.fromEntries(fields)
}
