/**
 * Removes the parts of errors that may quote a payload, for `hidePayloads`.
 *
 * The store keeps an error as plain text, which a worker of any release may have written. Causes and failed steps put one error
 * into another. So this goes by words: those of `DecodeError` and `SchemaError`, and the names of all other errors that
 * are not known to be harmless. A new class is thus hidden until it is listed here.
 */
import * as errors from '../errors/errors.ts'

/** These errors name only queues, ids, keys, settings and limits, or say what the store has answered. */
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

/** The text of these errors shows up to these words. */
const BY_WORDS = { DecodeError: 'cannot be decoded', SchemaError: 'does not fit the schema' }

const BY_NAME = [...Object.keys(errors), 'SyntaxError'].filter(
  (name) => name.endsWith('Error') && !HARMLESS.has(name) && !(name in BY_WORDS),
)

/** A bundler may number a class, and `groupOf` makes a `#` of that. */
const QUOTE = new RegExp(`(${Object.values(BY_WORDS).join('|')}|(?:${BY_NAME.join('|')})[\\d#]*): .*`, 's')

/** Users choose the names inside these fields. So a name such as `key` says nothing about its value there. */
const NAMED_BY_USERS = new Set(['undoReasons', 'headers'])

/** Code that shortens an error must keep such a text whole. Otherwise the causes behind it would show. */
export function beginsQuote(text: string): boolean {
  return QUOTE.test(text)
}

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
