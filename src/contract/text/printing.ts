/**
 * Decides what a log shows of our objects. The fields of a delivery lead to the whole engine: `JSON.stringify` would throw at a cycle,
 * and a logger would print the token of the claim.
 */
import { errorAsJson } from '../errors/error-base.ts'

const INSPECT = Symbol.for('nodejs.util.inspect.custom')

type Inspect = (value: unknown, options: object) => string

/** The objects that `inspect` is printing now. A payload may refer back to its delivery. */
const printing = new Set<object>()

/** Lets `JSON.stringify` and `console.log` show only these fields of each instance. */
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
 * Hides the instances of an inner class that a public object has as a field. `log.info(delivery)` of pino and `{ ...delivery }` read the
 * fields one by one, and so bypass `printAs`.
 */
export function neverPrint({ prototype }: { readonly prototype: object }): void {
  Object.defineProperties(prototype, { toJSON: asMethod(() => undefined), [INSPECT]: asMethod(() => '[internal]') })
}

/** Gives the JSON of a failure or an event the text of its `error`. An error has no `message` in JSON, and may contain itself. */
export function printingError<E>(event: E): E {
  const { error } = event as { readonly error?: unknown }
  // An earlier observer may have frozen the event, and `Object.defineProperty` would then throw.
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
