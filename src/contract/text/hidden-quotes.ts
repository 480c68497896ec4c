/**
 * Removes the parts of error messages that may quote a payload. The HTTP server and the dashboard apply it under the
 * `hidePayloads` option.
 *
 * The store keeps errors as plain text, which any release may have written, and one error may be nested in another. So
 * this file searches the text: for the wording of `DecodeError` and `SchemaError`, and for the names of all other
 * Millrace errors that are not listed as harmless. A new error class is therefore hidden by default.
 */
import * as errors from '../errors/errors.ts'

/**
 * The errors whose messages never quote a payload. They contain only queue names, ids, keys, settings, limits, or the
 * store's response.
 */
const HARMLESS: ReadonlySet<string> = new Set([
  'BackendError',
  'BackendUnavailableError',
  'CancelledError',
  'ClosedError',
  'HandlerTimeoutError',
  'LeaseLostError',
  'LimitError',
  'MessageCancelledError',
  'MiddlewareError',
  'NotEmptyError',
  'QueueFullError',
  'RequestTimeoutError',
  'SettingsConflictError',
  'SettlementUnknownError',
  'StoreVersionError',
  'TokenExpiredError',
  'UnsettledError',
  'UnsupportedError',
] satisfies (keyof typeof errors)[])

/** For these errors, the text is shown up to and including the given words, and the rest is hidden. */
const BY_WORDS = { DecodeError: 'cannot be decoded', SchemaError: 'does not fit the schema' }

const BY_NAME = [...Object.keys(errors), 'SyntaxError'].filter(
  (name) => name.endsWith('Error') && !HARMLESS.has(name) && !(name in BY_WORDS),
)

/**
 * Matches the part of an error text that may quote a payload: from the name or the typical wording of such an error to
 * the end of the text. Digits or `#` may follow a class name. A bundler may append a number to the name, and the
 * function that groups similar errors (`groupOf`) replaces numbers with `#`.
 */
const QUOTE = new RegExp(`(${Object.values(BY_WORDS).join('|')}|(?:${BY_NAME.join('|')})[\\d#]*): .*`, 's')

/**
 * Properties named `id` or `key` are normally shown unchanged. But inside these fields, users choose the property
 * names. A nested `id` or `key` there may hold anything, so it is checked for quoted payloads like any other string.
 */
const NAMED_BY_USERS = new Set(['undoReasons', 'headers'])

/**
 * Whether an error text contains a point from which it may quote a payload. Everything after that point is hidden,
 * including the error's causes. So code that shortens an error must keep such a text whole: if it removed that point,
 * the causes that follow would be shown.
 */
export function beginsQuote(text: string): boolean {
  return QUOTE.test(text)
}

/**
 * Returns a deep copy of a string or a response object, in which each string is cut off at the point where it may begin
 * to quote a payload. Fields named `id` and `key` are unchanged, except directly inside `headers` and `undoReasons`.
 * The value must not contain already encoded bytes (an `Encoded` object).
 */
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
