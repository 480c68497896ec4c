/**
 * Checks options before any I/O. An unknown option, or a value out of range, throws an `InvalidOptionError`.
 */

import { describeValue, InvalidOptionError } from '../errors/errors.ts'
import { checkCeiling } from '../settings/ceilings.ts'
import { safeValue } from '../text/safe-text.ts'
import { hintFor } from './did-you-mean.ts'

/** Checks one value. Throws an `InvalidOptionError` that names `field` when the value does not fit. `beside` has all options. */
export type Rule = (value: unknown, field: string, beside?: object) => void

/** One rule for each option of `O`. A table that `satisfies` this cannot miss a new option. */
export type Rules<O> = Record<keyof O, Rule>

/** `T` itself, if `K` names all its fields. Where code passes them on one by one, the compiler thus names a new field. */
export type AllFields<T extends { [F in Exclude<keyof T, K>]-?: never }, K extends keyof T> = T

type Needs = { readonly required: readonly string[] }

/**
 * Checks an options object. `what` is the name of the object in error messages.
 *
 * Returns the options as own fields. Spread the result, because a spread of `given` loses getters of a class and inherited options.
 * A signal in the place of the options counts as `{ signal }`, because abort-controller-x passes signals so.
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

/** Makes own fields of those that `known` has too. Returns a plain object as it is. */
export function withInherited<O>(given: O, known: object): O {
  if (Object.getPrototypeOf(given) === Object.prototype) return given
  const fields = Object.keys(known).map((name) => [name, given[name as keyof O]])
  // A `null` counts as absent, but it is a valid payload.
  const present = fields.filter(([name, value]) => value !== undefined && (value !== null || name === 'payload'))
  return { ...given, ...Object.fromEntries(present) }
}

function unknownOption(field: string, value: unknown, hint: string): InvalidOptionError {
  const message = `there is no option ${field} (${describeValue(safeValue(field, value))}). ${hint}`
  return new InvalidOptionError(field, value, 'left out', message)
}

/** An object. Its members are not checked. */
export const record: Rule = (value, field) => {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new InvalidOptionError(field, value, 'an object')
  if (Object.getPrototypeOf(value) === Object.prototype || Object.keys(value).length > 0) return
  // These objects have no fields, so they would count as `{}`.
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

/** A duration in milliseconds, which may have a fraction. */
export function duration(minimumMs: number): Rule {
  return (value, field) => {
    if (typeof value !== 'number' || !Number.isFinite(value) || value < minimumMs) {
      throw new InvalidOptionError(field, value, `a finite number of milliseconds, ${minimumMs} or more`)
    }
  }
}

/** Milliseconds from now. A negative number means an instant that has passed. */
export const delay: Rule = (value, field) => {
  if (typeof value !== 'number' || !Number.isFinite(value))
    throw new InvalidOptionError(field, value, 'a finite number of milliseconds')
  // From 54 to 95 years. A round number that stands for "never" lies outside.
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

/** The name of a queue, a message or a consumer. */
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

/** An abort signal of any realm or polyfill. */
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

/** An object that has these methods. */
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

/** An Observable, which errors call `kind`. They name the cure for a queue, a signal, and RxJS's `pipe`. */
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

/** A record of strings. */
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

/** The name of a string that a spread would lose. */
function inheritedTextOf(value: Record<string, unknown>, from = Object.getPrototypeOf(value)): string | undefined {
  if (from === null || from === Object.prototype) return undefined
  const isLost = (name: string) => !Object.hasOwn(value, name) && typeof value[name] === 'string'
  // Beside fields of its own, the getters of a class only show those fields.
  const names = Object.keys(value).length > 0 ? Object.keys(from) : Object.getOwnPropertyNames(from)
  return names.find(isLost) ?? inheritedTextOf(value, Object.getPrototypeOf(from))
}

/** Options inside options. */
export function options(rules: Readonly<Record<string, Rule>>, needs?: Needs): Rule {
  return (value, field) => {
    record(value, field)
    checkOptions(value, field, rules, needs)
  }
}

function wellFormed(text: string): boolean {
  // A lone surrogate would be stored as a replacement character: two different names could become one.
  return !/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/.test(text)
}
