/**
 * Finds what `JSON.parse` changes in a stored payload: a number with too many digits.
 *
 * Each decode asks. Such a number has 16 characters or more, so the search reads only every 16th byte of a usual payload.
 */
import { isChangedFraction, isExact, isLongInteger, parseQuoting, Scanner } from './exact-json.ts'

/** A `number` keeps all numbers of 15 digits. */
const MIN_LENGTH = 16
/** Programs print a `number` with up to 17 digits. */
const MAX_PRINTED_DIGITS = 17
/** A fraction with so many digits before its point may be an amount of money. */
const MANY_WHOLE_DIGITS = 14

/** A line feed after the JSON says that another program has written it. Our encoder writes none, and each reader of JSON skips it. */
const FOREIGN_MARK = 0x0a
const [QUOTE, POINT, ZERO, NINE] = [0x22, 0x2e, 0x30, 0x39]

interface JsonChange {
  /** The last name before the number. */
  readonly name: string | undefined
}

/** The decoded payloads that may have a changed fraction. So a worker need not search each payload a second time. */
const inexact = new WeakSet<Uint8Array>()

/**
 * Decodes valid JSON again, with a string for each integer beyond 2^53 that our encoder has not written. `undefined` if there is none.
 * A space may follow the mark of a result.
 */
export function withLongIntegers(stored: Uint8Array, text: string): unknown {
  const numbers = longNumbersIn(stored)
  if (numbers.length === 0) return undefined
  if (!numbers.every(isExact)) inexact.add(stored)
  const isForeign = (token: string): boolean =>
    isLongInteger(token) && (stored.includes(FOREIGN_MARK, -2) || !looksLikeOurs(token))
  return numbers.some(isForeign) ? parseQuoting(text, isForeign) : undefined
}

/** Prepares JSON from outside for `withLongIntegers`. Returns the same bytes, unless a long integer looks like ours. */
export function markForeign(bytes: Uint8Array): Uint8Array {
  return longNumbersIn(bytes).some(looksLikeOurs) ? Buffer.concat([bytes, Buffer.of(FOREIGN_MARK)]) : bytes
}

/** One id of 19 digits in 240 is also the text of a `number`, which differs from that id. */
function looksLikeOurs(token: string): boolean {
  return isLongInteger(token) && String(Number(token)) === token
}

/** Returns the first fraction that has changed when `json()` decoded these bytes. */
export function changeIn(decoded: Uint8Array): JsonChange | undefined {
  return inexact.has(decoded) ? changedNumberIn(Buffer.from(decoded).toString()) : undefined
}

/** Does not follow the strings, so it may also find digits within one. */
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

/** A payload may have thousands of such fractions, and `isExact` costs twenty times as much as their decoding. */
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
