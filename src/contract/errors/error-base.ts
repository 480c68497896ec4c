/**
 * `MillraceError`, the base class of all of Millrace's errors, and helpers for error messages. The class gives each
 * error a `name` that survives minification, a `toJSON` method, and an `instanceof` that works across several installed
 * copies of Millrace.
 */
import { escaped, printable, withoutSecrets } from '../text/safe-text.ts'

type ClassesByName = Readonly<Record<string, object>>

const CODES = new Map<object, string>()

/** The base class of all errors of Millrace. */
export abstract class MillraceError extends Error {
  abstract readonly code: `ERR_MILLRACE_${string}`

  constructor(message: string, options?: ErrorOptions) {
    super(printable(String(message ?? '')), options)
    this.name = new.target.name
  }

  /** Returns the error's name, message and fields for `JSON.stringify`, without the stack. */
  toJSON(): object {
    return errorAsJson(this)
  }
}

keepNames({ MillraceError })
Object.defineProperty(MillraceError, Symbol.hasInstance, { value: hasInstance })

/**
 * Converts an error to a JSON-safe object with its name, message and fields. A field that JSON cannot represent, such
 * as the `bigint` that caused a `PayloadError`, is replaced by a description.
 */
export function errorAsJson(error: Error): object {
  const fields = Object.entries(error).map(([name, value]) => [name, asJson(value)])
  const shown = { name: error.name, message: printable(String(error.message)), ...Object.fromEntries(fields) }
  return standingInFor(error, shown)
}

/**
 * Makes `shown`, the result of `toJSON`, look like the error itself: it gets the error's prototype, and non-enumerable
 * accessors for the error's other members.
 *
 * Loggers need this. A logger's replacer function typically tests `value instanceof Error`, and then reads the stack.
 * But `JSON.stringify` calls `toJSON` first, so the replacer receives `shown` instead of the error.
 */
function standingInFor(error: Error, shown: object): object {
  // Hide the inherited `toJSON`, because some serialisers would call it again on this result.
  Object.defineProperty(shown, 'toJSON', { value: undefined })
  for (let owner = error; owner && Object.getPrototypeOf(owner); owner = Object.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner).filter((each) => !Object.hasOwn(shown, each)))
      Object.defineProperty(shown, name, {
        get: () => Reflect.get(error, name),
        set: (value) => Object.defineProperty(shown, name, { value, writable: true, enumerable: true }),
        configurable: true,
      })
  return Object.setPrototypeOf(shown, Object.getPrototypeOf(error))
}

/** The values that `asJson` is currently copying. This detects a cycle, in which a field refers back to its error. */
const copying = new Set<unknown>()

function asJson(value: unknown): unknown {
  if (copying.has(value)) return describeValue(value)
  copying.add(value)
  try {
    if (Error.isError(value) && (!('toJSON' in value) || value.toJSON === MillraceError.prototype.toJSON))
      return errorAsJson(value)
    return JSON.parse(JSON.stringify({ value })).value
  } catch {
    return describeValue(value)
  } finally {
    copying.delete(value)
  }
}

function hasInstance(this: object, value: unknown): boolean {
  if (Function.prototype[Symbol.hasInstance].call(this, value)) return true
  if (Object.prototype.toString.call(value) !== '[object Error]') return false
  const { code } = value as { readonly code?: unknown }
  return (
    typeof code === 'string' && (this === MillraceError ? code.startsWith('ERR_MILLRACE_') : code === CODES.get(this))
  )
}

/**
 * Sets the `name` of each class to its key in `classes`. An error takes its name from its class, and a minifier, such
 * as the one in Next.js, renames classes but not object keys.
 */
export function keepNames(classes: ClassesByName): void {
  for (const [name, each] of Object.entries(classes)) Object.defineProperty(each, 'name', { value: name })
}

/**
 * Makes `instanceof` true for any error that has the class's `code`, even if another copy of Millrace created it. The
 * code is derived from the class name: `QueueFullError` has `ERR_MILLRACE_QUEUE_FULL`.
 */
export function matchByCode(classes: ClassesByName): void {
  for (const [name, each] of Object.entries(classes)) {
    const words = name.replace(/Error$/, '').split(/(?=[A-Z])/)
    CODES.set(each, `ERR_MILLRACE_${words.join('_').toUpperCase()}`)
  }
}

/**
 * Describes a value for an error message. The result is short, on one line, and has passwords masked. Strings are
 * quoted.
 */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') {
    // Mask passwords before truncating, because truncation could remove the `@` by which a password is recognised.
    const text = withoutSecrets(value)
    return escaped(JSON.stringify(text.length > 60 ? `${text.slice(0, 57)}...` : text))
  }
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return value.name === '' ? 'a function' : `the function ${value.name}`
  if (typeof value !== 'object' || value === null) return String(value)
  const kind = Array.isArray(value) ? 'array' : (Object.getPrototypeOf(value)?.constructor?.name ?? 'object')
  return `an instance of ${kind}`
}

/**
 * Builds the error message for an object that was created by another installed copy of Millrace, and cannot be used
 * with this one.
 */
export function fromOtherCopy(what: string): string {
  return `${what} comes from another copy of Millrace: objects that work together must be imported from the same copy. \`npm ls millrace\` lists the installed copies`
}
