/**
 * Rejects an options argument on methods that take none. Node runs TypeScript without type checks, so a call such as
 * `get(id, { db })` would otherwise silently ignore its options. `Queue`, `Topic`, workflows and deliveries use these
 * checks.
 *
 * To see the unwanted argument, such a method has an extra parameter, which its public signature hides. The method can
 * still be passed as a callback, as in `ids.map(get)`, and then receives extra arguments such as an index. So only a
 * plain object counts as options, and `optionsIn` ignores the arguments that `map` and Node's stream helpers add.
 *
 * A method that promises never to throw, such as `delivery.log`, does not check.
 */
import { checkOptions } from './check-options.ts'

/** The option names that users are likely to try on any method. */
const USUAL_NAMES: ReadonlySet<string> = new Set(
  'key tenant state signal timeoutMs graceMs drainMs delayMs limit expect reason force db tx trx transaction'.split(
    ' ',
  ),
)

/**
 * Returns the argument, or `undefined` if it is only the extra argument that a callback receives: an index from `map`,
 * or `{ signal }` from Node's stream helpers.
 */
export function optionsIn<O>(given: O): O | undefined {
  const isOfStream = isPlain(given) && 'signal' in given && Object.keys(given).length === 1
  return isOfStream || typeof given === 'number' ? undefined : given
}

/** Throws if `given`, the argument after the last parameter of the method `what`, is an options object. */
export function checkNoOptions(given: unknown, what: string): void {
  if (isPlain(given) && optionsIn(given)) checkOptions(given, what, {})
}

/**
 * Like `checkNoOptions`, for a method without parameters. As a callback of `then` or `map`, it may receive any value.
 * So `given` counts as options only if all its properties have typical option names, and no `index` follows.
 */
export function checkNoUsualOptions(given: unknown, what: string, index?: unknown): void {
  if (isPlain(given) && index === undefined && Object.keys(given).every((name) => USUAL_NAMES.has(name)))
    checkOptions(given, what, {})
}

function isPlain(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}
