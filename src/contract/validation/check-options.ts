/**
 * A small validation library for arguments and options: `checkOptions`, and rules for basic types such as integers and
 * durations. Public functions call it before any I/O, so that an unknown option or an invalid value throws an
 * `InvalidOptionError`. `known-options.ts` combines these rules for each options type.
 */

import { describeValue, InvalidOptionError } from '../errors/errors.ts'
import { checkCeiling } from '../settings/ceilings.ts'
import { safeValue } from '../text/safe-text.ts'
import { hintFor } from './did-you-mean.ts'

/**
 * Validates one value, and throws an `InvalidOptionError` that names `field` if it is invalid. `beside` is the whole
 * options object, for rules that depend on another option.
 */
export type Rule = (value: unknown, field: string, beside?: object) => void

/**
 * A table with one rule for each option of `O`. Check a table with `satisfies Rules<O>`, and the compiler reports any
 * new option that lacks a rule.
 */
export type Rules<O> = Record<keyof O, Rule>

/**
 * Evaluates to `T`, but compiles only if `K` lists all of its fields. Use it where code copies fields one by one, so
 * that the compiler reports a new field.
 */
export type AllFields<T extends { [F in Exclude<keyof T, K>]-?: never }, K extends keyof T> = T

type Needs = { readonly required: readonly string[] }

/**
 * Validates an options object against `rules`. `what` is the object's name in error messages.
 *
 * Returns the options as own properties. Spread the result rather than `given`, because a spread loses class getters
 * and inherited options. A bare `AbortSignal` is accepted as `{ signal }`, because abort-controller-x passes signals
 * that way.
 */
export function checkOptions<O>(given: O, what: string, rules: Readonly<Record<string, Rule>>, needs?: Needs): O {
  if (given === undefined) return needs ? checkOptions({} as O, what, rules, needs) : given
  record(given, what)
  const options = given instanceof AbortSignal ? (optionsOf(given, what, rules) as O) : withInherited(given, rules)
  for (const [name, value] of Object.entries(options as object)) {
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined
    const field = `${what}.${name}`
    if (!rule) throw unknownOption(field, value, hintFor(name, Object.keys(rules)))
    if (value !== undefined) rule(value, field, options as object)
  }
  const missing = needs?.required.find((name) => options?.[name as keyof O] === undefined)
  if (missing) throw new InvalidOptionError(`${what}.${missing}`, undefined, 'given')
  return options
}

function optionsOf(signal: AbortSignal, what: string, known: object): object {
  if ('signal' in known) return { signal }
  const cure = 'Give the signal to a source or a sink. To stop waiting for a call, write abortable(signal, promise)'
  throw new InvalidOptionError(what, signal, 'an object with options', `${what} takes no signal. ${cure}`)
}

/**
 * Returns a copy of `given` in which the inherited properties that `known` names are own properties. A plain object is
 * returned unchanged.
 */
export function withInherited<O>(given: O, known: object): O {
  if (Object.getPrototypeOf(given) === Object.prototype) return given
  const fields = Object.keys(known).map((name) => [name, given[name as keyof O]])
  // Treat `null` as absent, except for `payload`, where it is a valid value.
  const present = fields.filter(([name, value]) => value !== undefined && (value !== null || name === 'payload'))
  return { ...given, ...Object.fromEntries(present) }
}

function unknownOption(field: string, value: unknown, hint: string): InvalidOptionError {
  const message = `there is no option ${field} (${describeValue(safeValue(field, value))}). ${hint}`
  return new InvalidOptionError(field, value, 'left out', message)
}

/** Requires an object that is not an array. Its properties are not checked. */
export const record: Rule = (value, field) => {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new InvalidOptionError(field, value, 'an object')
  if (Object.getPrototypeOf(value) === Object.prototype || Object.keys(value).length > 0) return
  // Reject a promise, a `Date` or a non-empty collection. They have no own properties, so they would silently act as
  // `{}`.
  if ('then' in value) throw new InvalidOptionError(field, value, 'an object (a promise must be awaited first)')
  if ('getTime' in value) throw new InvalidOptionError(field, value, 'an object with named fields')
  if (Symbol.iterator in value && !(value as Iterable<unknown>)[Symbol.iterator]().next().done)
    throw new InvalidOptionError(field, value, 'a plain object (convert it with Object.fromEntries())')
}

export function integer(minimum: number, maximum = Number.MAX_SAFE_INTEGER): Rule {
  const expected =
    maximum === Number.MAX_SAFE_INTEGER
      ? `a whole number of ${minimum} or more`
      : `a whole number from ${minimum} to ${maximum}`
  return (value, field) => {
    if (!Number.isSafeInteger(value) || (value as number) < minimum || (value as number) > maximum) {
      throw new InvalidOptionError(field, value, expected)
    }
  }
}

/** Like `integer`, but also accepts `Infinity`, which means no limit. */
export function integerOrInfinity(minimum: number): Rule {
  const finite = integer(minimum)
  return (value, field) => (value === Number.POSITIVE_INFINITY ? undefined : finite(value, field))
}

/** Requires a duration of at least `minimumMs` milliseconds. Fractions are allowed. */
export function duration(minimumMs: number): Rule {
  return (value, field) => {
    if (typeof value !== 'number' || !Number.isFinite(value) || value < minimumMs) {
      throw new InvalidOptionError(field, value, `a finite number of milliseconds, ${minimumMs} or more`)
    }
  }
}

/** Requires a delay in milliseconds. A negative number is allowed, and means a time that has already passed. */
export const delay: Rule = (value, field) => {
  if (typeof value !== 'number' || !Number.isFinite(value))
    throw new InvalidOptionError(field, value, 'a finite number of milliseconds')
  // A delay of 54 to 95 years is almost certainly an epoch timestamp. The round numbers that people use for "never" are
  // outside this range.
  if (value >= Date.UTC(2024, 0) && value < Date.UTC(2065, 0))
    throw new InvalidOptionError(
      field,
      value,
      'a duration (for a timestamp, subtract Date.now(), or pass runAt to enqueue)',
    )
}

export function number(minimum: number, maximum: number): Rule {
  return (value, field) => {
    if (typeof value !== 'number' || !(value >= minimum && value <= maximum)) {
      throw new InvalidOptionError(field, value, `a number from ${minimum} to ${maximum}`)
    }
  }
}

export const boolean: Rule = (value, field) => {
  if (typeof value !== 'boolean') throw new InvalidOptionError(field, value, 'true or false')
}

/** The length of an id, a key or a queue name. A longer one causes an `InvalidOptionError`. @limit A message */
export const MAX_NAME_BYTES = 512

/** Requires a valid queue name, message id, key or consumer name. */
export const name: Rule = (value, field) => {
  if (typeof value !== 'string' || value === '' || Buffer.byteLength(value) > MAX_NAME_BYTES || !wellFormed(value)) {
    throw new InvalidOptionError(field, value, `a non-empty well-formed string of at most ${MAX_NAME_BYTES} bytes`)
  }
}

export function oneOf(...choices: readonly string[]): Rule {
  return (value, field) => {
    if (typeof value !== 'string' || !choices.includes(value)) {
      throw new InvalidOptionError(field, value, `one of ${choices.map((choice) => `'${choice}'`).join(', ')}`)
    }
  }
}

export const callable: Rule = (value, field) => {
  if (typeof value !== 'function') throw new InvalidOptionError(field, value, 'a function')
}

/** Requires an `AbortSignal`. It uses duck typing, so signals from another realm or a polyfill pass. */
export const abortSignal: Rule = (value, field) => {
  const candidate = value as { aborted?: unknown; addEventListener?: unknown } | null
  if (
    typeof candidate !== 'object' ||
    typeof candidate?.aborted !== 'boolean' ||
    typeof candidate.addEventListener !== 'function'
  ) {
    throw new InvalidOptionError(field, value, 'an AbortSignal')
  }
}

/** Requires an object with these methods. `kind` describes the expected value in the error. */
export function has(kind: string, ...methods: readonly string[]): Rule {
  return (value, field) => {
    const candidate = value as Record<string, unknown> | null
    const fits =
      (typeof value === 'object' || typeof value === 'function') &&
      candidate !== null &&
      methods.every((method) => typeof candidate[method] === 'function')
    if (!fits) throw new InvalidOptionError(field, value, kind)
  }
}

/**
 * Requires an Observable, which the error describes as `kind`. The error adds specific advice if the value is a queue,
 * a signal, or the function that RxJS's `pipe` returns.
 */
export function subscribable(kind: string): Rule {
  return (value, field) => {
    const { subscribe, source } = Object(value)
    if (typeof subscribe === 'function') return
    const error = new InvalidOptionError(field, value, kind)
    const cure =
      (value instanceof AbortSignal && 'A signal is an option, as in queue.runWorker((delivery) => …, { signal })') ||
      (typeof source === 'function' && 'Call its .source()') ||
      (typeof value === 'function' && 'Write pipe(source, …operators), and import pipe from millrace instead of rxjs')
    throw cure ? new InvalidOptionError(field, value, kind, `${error.message}. ${cure}`) : error
  }
}

/** Requires an object whose values are all strings, within the size limit for headers. */
export const headers: Rule = (value, field) => {
  record(value, field)
  const inherited = inheritedTextOf(value as Record<string, unknown>)
  if (inherited !== undefined)
    throw new InvalidOptionError(field, value, `an object that has ${describeValue(inherited)} as an own property`)
  let bytes = 0
  for (const [key, item] of Object.entries(value as object)) {
    if (typeof item !== 'string') throw new InvalidOptionError(`${field}.${key}`, item, 'a string')
    bytes += Buffer.byteLength(key) + Buffer.byteLength(item)
  }
  checkCeiling('maxHeaderBytes', bytes)
}

/** Returns the name of an inherited string property, if there is one. A spread would silently lose it. */
function inheritedTextOf(value: Record<string, unknown>, from = Object.getPrototypeOf(value)): string | undefined {
  if (from === null || from === Object.prototype) return undefined
  const isLost = (name: string) => !Object.hasOwn(value, name) && typeof value[name] === 'string'
  // If the object has own properties, ignore the getters of its class. They are assumed only to expose those own
  // properties, so a spread loses nothing.
  const names = Object.keys(value).length > 0 ? Object.keys(from) : Object.getOwnPropertyNames(from)
  return names.find(isLost) ?? inheritedTextOf(value, Object.getPrototypeOf(from))
}

/** Builds the rule for a nested options object. */
export function options(rules: Readonly<Record<string, Rule>>, needs?: Needs): Rule {
  return (value, field) => {
    record(value, field)
    checkOptions(value, field, rules, needs)
  }
}

function wellFormed(text: string): boolean {
  // Reject a lone surrogate. It would be stored as a replacement character, so two different names could collide.
  return !/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/.test(text)
}
