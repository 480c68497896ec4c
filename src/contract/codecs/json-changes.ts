/**
 * Detects numbers in a stored JSON payload that have too many digits for `JSON.parse`, such as 64-bit ids from another
 * program. The `json()` codec then decodes long integers as strings, and the worker warns about rounded fractions.
 *
 * The check runs on every decode, so it must be fast. An affected number has at least 16 characters, so the scan reads
 * only every 16th byte of a typical payload.
 */
import { isChangedFraction, isExact, isLongInteger, parseQuoting, Scanner } from './exact-json.ts'

/** The shortest literal that can lose precision. A JavaScript number represents any 15 digits exactly. */
const MIN_LENGTH = 16
/** Programs print a double with up to 17 significant digits. */
const MAX_PRINTED_DIGITS = 17
/**
 * A decimal number with this many digits before its point may be a large amount of money whose cents would be rounded.
 * So it always gets the exact check, and never the cheap test for a printed double.
 */
const MANY_WHOLE_DIGITS = 14

/**
 * A line feed at the end of stored JSON marks it as written by another program. Our encoder never writes a trailing
 * line feed, and every JSON parser ignores it.
 */
const FOREIGN_MARK = 0x0a
const [QUOTE, POINT, ZERO, NINE] = [0x22, 0x2e, 0x30, 0x39]

interface JsonChange {
  /** The last property name that precedes the number in the text. */
  readonly name: string | undefined
}

/**
 * The decoded payloads in which a fraction may have been rounded. `changeIn` checks this set, so that a worker need not
 * scan every payload a second time.
 */
const inexact = new WeakSet<Uint8Array>()

/**
 * If the JSON has integers beyond 2^53 that another program has written, parses it again with those integers as
 * strings. Otherwise returns `undefined`. JSON from another program may end with a marker byte (`FOREIGN_MARK`). The
 * function looks for that byte in the last two positions, because in a stored result a space may follow it.
 */
export function withLongIntegers(stored: Uint8Array, text: string): unknown {
  const numbers = longNumbersIn(stored)
  if (numbers.length === 0) return undefined
  if (!numbers.every(isExact)) inexact.add(stored)
  const isForeign = (token: string): boolean =>
    isLongInteger(token) && (stored.includes(FOREIGN_MARK, -2) || !looksLikeOurs(token))
  return numbers.some(isForeign) ? parseQuoting(text, isForeign) : undefined
}

/**
 * Marks JSON as written by another program, by appending a line feed (`FOREIGN_MARK`). The mark is needed only if the
 * JSON has a long integer that looks exactly like a JavaScript number that our encoder has written. Without the mark,
 * that integer would be decoded as a number, and lose digits. Any other JSON is returned unchanged.
 */
export function markForeign(bytes: Uint8Array): Uint8Array {
  return longNumbersIn(bytes).some(looksLikeOurs) ? Buffer.concat([bytes, Buffer.of(FOREIGN_MARK)]) : bytes
}

/**
 * Whether a long integer is exactly how JavaScript prints some `number`, so that our encoder could have written it.
 * About one 19-digit id in 240 looks like that by chance, although that `number` is not equal to the id.
 */
function looksLikeOurs(token: string): boolean {
  return isLongInteger(token) && String(Number(token)) === token
}

/**
 * Finds the first fraction that was rounded when `json()` decoded these bytes. Returns `undefined` if there is none.
 */
export function changeIn(decoded: Uint8Array): JsonChange | undefined {
  return inexact.has(decoded) ? changedNumberIn(Buffer.from(decoded).toString()) : undefined
}

/**
 * Returns the number literals of at least `MIN_LENGTH` characters, except fractions that look like printed doubles
 * (`isPrintedFraction`). It skips digits that are next to a quote. But it does not track string boundaries, so it may
 * return digits from the middle of a string.
 */
function longNumbersIn(bytes: Uint8Array): string[] {
  const numbers: string[] = []
  for (let at = MIN_LENGTH - 1; at < bytes.length; at += MIN_LENGTH) {
    if (!isInNumber(bytes[at])) continue
    let start = at
    while (isInNumber(bytes[start - 1])) start -= 1
    while (isInNumber(bytes[at])) at += 1
    if (at - start < MIN_LENGTH || bytes[start - 1] === QUOTE || bytes[at] === QUOTE) continue
    if (!isPrintedFraction(bytes, start, at)) numbers.push(Buffer.from(bytes.subarray(start, at)).toString())
  }
  return numbers
}

function isInNumber(byte = 0): boolean {
  return (byte >= ZERO && byte <= NINE) || byte === POINT
}

/**
 * A cheap test for a fraction that looks like a printed double, and so needs no exact check. A payload may have
 * thousands of them, and `isExact` costs twenty times as much as decoding them.
 */
function isPrintedFraction(bytes: Uint8Array, start: number, end: number): boolean {
  let point = start
  while (point < end && bytes[point] !== POINT) point += 1
  let first = start
  while (bytes[first] === ZERO || bytes[first] === POINT) first += 1
  const digits = end - first - (first < point ? 1 : 0)
  return point - start < MANY_WHOLE_DIGITS && digits <= MAX_PRINTED_DIGITS
}

function changedNumberIn(text: string): JsonChange | undefined {
  const scanner = new Scanner(text)
  let name: string | undefined
  for (let last = '', token = scanner.next(); token; last = token, token = scanner.next()) {
    if (token === ':') name = last
    else if (isChangedFraction(token)) return { name: name && JSON.parse(name) }
  }
  return undefined
}
