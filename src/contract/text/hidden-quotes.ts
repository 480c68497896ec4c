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
 * Matches from the point where a quote may begin to the end of the text. It allows digits or `#` after a class name,
 * because a bundler may append a number, which `groupOf` replaces with `#`.
 */
const QUOTE = new RegExp(`(${Object.values(BY_WORDS).join('|')}|(?:${BY_NAME.join('|')})[\\d#]*): .*`, 's')

/**
 * Fields whose nested property names are chosen by users. Inside them, a property named `id` or `key` gets no exemption
 * from hiding.
 */
const NAMED_BY_USERS = new Set(['undoReasons', 'headers'])

/**
 * Whether the text contains the start of a quote. Code that shortens an error must keep such a text whole. Otherwise
 * the causes that follow it would no longer be hidden.
 */
export function beginsQuote(text: string): boolean {
  return QUOTE.test(text)
}

/**
 * Returns a deep copy of a string or a response object, in which each string is cut off where a quote may begin. Fields
 * named `id` and `key` are unchanged. The value must not contain an `Encoded`.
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
