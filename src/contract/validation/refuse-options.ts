/**
 * Refuses options where a method takes none. Node runs TypeScript unchecked, so `get(id, { db })` would otherwise pass in silence.
 *
 * A method may also be a callback. So only a plain object counts as options, and never what its caller adds: see `optionsIn`.
 */
import { checkOptions } from './check-options.ts'

/** The options that a caller may expect of any method. */
const USUAL_NAMES: ReadonlySet<string> = new Set(
  'key tenant state signal timeoutMs graceMs drainMs delayMs limit expect reason force db tx trx transaction'.split(
    ' ',
  ),
)

/** Leaves out what a callback gets after its value: an index from `map`, or `{ signal }` from the helpers of Node's streams. */
export function optionsIn<O>(given: O): O | undefined {
  const isOfStream = isPlain(given) && 'signal' in given && Object.keys(given).length === 1
  return isOfStream || typeof given === 'number' ? undefined : given
}

/** Checks the argument that follows the last parameter of the method `what`. */
export function checkNoOptions(given: unknown, what: string): void {
  if (isPlain(given) && optionsIn(given)) checkOptions(given, what, {})
}

/**
 * Checks an argument that may be any value of a program, as the one that `then` gives to a method without parameters. It counts as
 * options only if each of its fields has the name of one, and no index follows.
 */
export function checkNoUsualOptions(given: unknown, what: string, index?: unknown): void {
  if (isPlain(given) && index === undefined && Object.keys(given).every((name) => USUAL_NAMES.has(name)))
    checkOptions(given, what, {})
}

/** Lets the methods that `rejecting` and `throwing` name refuse options after their last parameter. */
export function refuseOptions<O extends object>(
  owner: O,
  rejecting: readonly (keyof O & string)[],
  throwing: readonly (keyof O & string)[] = [],
): O {
  for (const name of [...rejecting, ...throwing]) {
    const method = owner[name] as (...given: unknown[]) => unknown
    const { length } = method
    function checked(this: unknown, ...given: unknown[]): unknown {
      try {
        if (length > 0) checkNoOptions(given[length], name)
        else checkNoUsualOptions(given[0], name, given[1])
      } catch (error) {
        if (throwing.includes(name)) throw error
        return Promise.reject(error)
      }
      return method.apply(this, given)
    }
    Object.defineProperty(owner, name, { value: Object.defineProperty(checked, 'name', { value: name }) })
  }
  return owner
}

function isPlain(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}
