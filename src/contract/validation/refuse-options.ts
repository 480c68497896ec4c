/**
 * Refuses options where a method takes none. Node runs TypeScript unchecked, so `get(id, { db })` would otherwise pass in silence.
 *
 * Such a method has a public signature without the extra parameter, so that the compiler still takes it as a callback. As one, it
 * gets more arguments. So only a plain object counts as options, and never what its caller adds: see `optionsIn`.
 *
 * A method that promises never to throw, such as `delivery.log`, checks nothing.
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

function isPlain(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}
