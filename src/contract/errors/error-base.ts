/**
 * What all errors of Millrace share: a base class, a name that outlasts a minifier, a form for JSON, and an `instanceof` across copies.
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

  /** The name, the message and the fields, without the stack. */
  toJSON(): object {
    return errorAsJson(this)
  }
}

keepNames({ MillraceError })
Object.defineProperty(MillraceError, Symbol.hasInstance, { value: hasInstance })

/** The text and the fields of an error. A field may be the very value that JSON has refused, such as a `bigint`. */
export function errorAsJson(error: Error): object {
  const fields = Object.entries(error).map(([name, value]) => [name, asJson(value)])
  const shown = { name: error.name, message: printable(String(error.message)), ...Object.fromEntries(fields) }
  return standingInFor(error, shown)
}

/**
 * A logger's replacer asks `value instanceof Error`, and then reads the stack. But `JSON.stringify` gives it only the result of `toJSON`.
 * So that result gets the class of the error, and all its other members, which are not enumerable.
 */
function standingInFor(error: Error, shown: object): object {
  // Some serialisers call `toJSON` again on its result.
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

/** The values that `asJson` is copying now. A field may refer back to its error, whose `toJSON` then comes here again. */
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

/** An error takes its name from its class. A minifier, such as that of Next.js, renames classes, but not the keys of an object. */
export function keepNames(classes: ClassesByName): void {
  for (const [name, each] of Object.entries(classes)) Object.defineProperty(each, 'name', { value: name })
}

/** Makes `instanceof` hold for each error with the code of the class. The code of `QueueFullError` ends in `QUEUE_FULL`. */
export function matchByCode(classes: ClassesByName): void {
  for (const [name, each] of Object.entries(classes)) {
    const words = name.replace(/Error$/, '').split(/(?=[A-Z])/)
    CODES.set(each, `ERR_MILLRACE_${words.join('_').toUpperCase()}`)
  }
}

/** A value as error messages show it: short, on one line, without a password, and with quotes around a string. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') {
    // Mask before the cut, which could remove the `@` that marks a password.
    const text = withoutSecrets(value)
    return escaped(JSON.stringify(text.length > 60 ? `${text.slice(0, 57)}...` : text))
  }
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return value.name === '' ? 'a function' : `the function ${value.name}`
  if (typeof value !== 'object' || value === null) return String(value)
  const kind = Array.isArray(value) ? 'array' : (Object.getPrototypeOf(value)?.constructor?.name ?? 'object')
  return `an instance of ${kind}`
}

/** The sentence for an object that works only with the copy of Millrace that made it. */
export function fromOtherCopy(what: string): string {
  return `${what} comes from another copy of Millrace: objects that work together must be imported from the same copy. \`npm ls millrace\` lists the installed copies`
}
