/**
 * Controls what `console.log` and `JSON.stringify` show of Millrace's objects, such as a delivery. The engine and the
 * backends apply these helpers to their classes. A delivery references the whole engine, so without them
 * `JSON.stringify` would throw at a cycle, and a logger would print the secret token of the claim.
 */
import { errorAsJson } from '../errors/error-base.ts'

const INSPECT = Symbol.for('nodejs.util.inspect.custom')

type Inspect = (value: unknown, options: object) => string

/**
 * The objects that are currently being inspected. This detects a cycle, such as a payload that refers back to its
 * delivery.
 */
const printing = new Set<object>()

/**
 * Makes `JSON.stringify` and `console.log` show only the fields that `fieldsOf` returns, for all instances of a class.
 */
export function printAs<T extends object>(
  { prototype }: { readonly prototype: T },
  title: string,
  fieldsOf: (instance: T) => object,
): void {
  function toJSON(this: T): object {
    return Object.fromEntries(Object.entries(fieldsOf(this)).filter(([, value]) => value !== undefined))
  }
  function print(this: T, depth: number | null, options: object, inspect: Inspect): string {
    if ((depth ?? 0) < 0 || printing.has(this)) return `[${title}]`
    printing.add(this)
    try {
      return `${title} ${inspect(toJSON.call(this), { ...options, depth })}`
    } finally {
      printing.delete(this)
    }
  }
  Object.defineProperties(prototype, { toJSON: asMethod(toJSON), [INSPECT]: asMethod(print) })
}

/**
 * Hides the instances of an internal class from `JSON.stringify` and `console.log`. Use it for a class that a public
 * object has as a field. pino's `log.info(delivery)` and `{ ...delivery }` read the fields one by one, which bypasses
 * `printAs`.
 */
export function neverPrint({ prototype }: { readonly prototype: object }): void {
  Object.defineProperties(prototype, { toJSON: asMethod(() => undefined), [INSPECT]: asMethod(() => '[internal]') })
}

/**
 * Gives a failure or an event a `toJSON` method that serialises its `error` properly. By default, JSON omits an error's
 * `message`, and throws if the error refers to itself.
 */
export function printingError<E>(event: E): E {
  const { error } = event as { readonly error?: unknown }
  // Use `Reflect.defineProperty`, which does not throw if an earlier subscriber has frozen the event.
  if (Error.isError(error)) Reflect.defineProperty(event as object, 'toJSON', asMethod(eventAsJson))
  return event
}

function eventAsJson(this: { readonly error: unknown }): object {
  const { error } = this
  return { ...this, error: Error.isError(error) && !('toJSON' in error) ? errorAsJson(error) : error }
}

function asMethod(value: unknown): PropertyDescriptor {
  return { value, writable: true, configurable: true }
}
