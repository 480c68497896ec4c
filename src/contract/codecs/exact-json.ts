/**
 * Parses and copies JSON without rounding its numbers. The HTTP server and the CLI use it for input from other
 * programs, which may contain 64-bit ids.
 *
 * `JSON.parse` checks the syntax. A second pass then walks over the tokens of the valid text, and sees each number as
 * it was written. A reviver function for `JSON.parse` could also see the source text of each number, but it would miss
 * duplicate property names, and deep nesting would overflow the stack.
 */
import { describeValue, PayloadError } from '../errors/errors.ts'
import { MAX_DEPTH, tooDeep } from './json-depth.ts'
import { endOfString } from './json-syntax-errors.ts'

const INTEGER = /^-?\d+$/

/**
 * Returns a JSON text as bytes, with its whitespace removed and its numbers unchanged. Throws a `SyntaxError` if the
 * text is not valid JSON.
 */
export function compact(text: string, field: string): Buffer {
  JSON.parse(text)
  return new Scanner(text).copyValue(field)
}

/**
 * Parses valid JSON from another program. An integer beyond 2^53 becomes a string. Any other number that parsing would
 * round causes a `PayloadError`.
 */
export function parseExactly(text: string, field: string): unknown {
  return parseQuoting(text, (token) => {
    if (!isChangedFraction(token)) return isLongInteger(token)
    const problem = `has the number ${describeValue(token)}, which would become ${Number(token)}: send it as a string, or round it`
    throw new PayloadError(field, token, problem)
  })
}

/** Parses valid JSON, but turns each token that `isChosen` selects into a string. */
export function parseQuoting(text: string, isChosen: (token: string) => boolean): unknown {
  const scanner = new Scanner(text)
  const tokens: string[] = []
  for (let token = scanner.next(); token; token = scanner.next()) tokens.push(isChosen(token) ? `"${token}"` : token)
  return JSON.parse(tokens.join(''))
}

export function isLongInteger(token: string): boolean {
  return INTEGER.test(token) && !Number.isSafeInteger(Number(token))
}

/**
 * Whether the token is a non-integer number that parsing would round. A number with an exponent counts as a
 * non-integer.
 */
export function isChangedFraction(token: string): boolean {
  return /^[-\d]/.test(token) && !INTEGER.test(token) && !isExact(token)
}

/**
 * Whether a number literal keeps its value when it is parsed to a JavaScript number. For example, `5000.0` keeps its
 * value. `0.10000000000000001` also counts as exact, because C and other languages print the double 0.1 with those 17
 * digits.
 */
export function isExact(literal: string): boolean {
  const number = Number(literal)
  const isPrintedAs = (printed: string) => {
    const [given, kept] = [digitsOf(literal), digitsOf(printed).replace(/0+$/, '')]
    return given.startsWith(kept) && !/[1-9]/.test(given.slice(kept.length))
  }
  if (!Number.isFinite(number)) return false
  return isPrintedAs(String(number)) || (!Number.isInteger(number) && isPrintedAs(number.toPrecision(17)))
}

/** Returns the digits of a number literal, without its sign, point, exponent and leading zeros. */
function digitsOf(number: string): string {
  return number.replace(/e.*|[-.]/gi, '').replace(/^0+/, '')
}

/** A tokeniser for a text that is already known to be valid JSON. */
export class Scanner {
  readonly text: string
  readonly #pattern = /[{}[\]:,"]|[\w.+-]+/g
  /** The output buffer of `copyValue`. It has the size of the whole text, which no copied value can exceed. */
  #copy: Buffer | undefined

  constructor(text: string) {
    this.text = text
  }

  /**
   * Returns the next token, or `''` at the end. A string token is rewritten without unnecessary escapes. This saves
   * space, because Python's JSON encoder escapes every non-ASCII character.
   */
  next(): string {
    const found = this.#pattern.exec(this.text)
    if (found?.[0] !== '"') return found?.[0] ?? ''
    this.#pattern.lastIndex = endOfString(this.text, found.index)
    const token = this.text.slice(found.index, this.#pattern.lastIndex)
    return token.includes('\\') ? JSON.stringify(JSON.parse(token)) : token
  }

  /**
   * Returns the next value as bytes, without whitespace. It rejects an object with a duplicate property name, because
   * parsers disagree on which value wins.
   */
  copyValue(field: string): Buffer {
    this.#copy ??= Buffer.allocUnsafe(Buffer.byteLength(this.text))
    const levels: (Set<string> | undefined)[] = []
    let [size, last] = [0, '']
    do {
      const token = this.next()
      if (token === '{' || token === '[') levels.push(undefined)
      if (token === '}' || token === ']') levels.pop()
      if (token === ':') levels.push(withName(levels.pop() ?? new Set(), last, field))
      if (levels.length > MAX_DEPTH) throw tooDeep(field, undefined)
      // Copy single characters directly, because a call of `write` costs more than the rest of this loop.
      if (token.length === 1) this.#copy[size++] = token.charCodeAt(0)
      else size += this.#copy.write(token, size)
      last = token
    } while (levels.length > 0)
    return Buffer.from(this.#copy.subarray(0, size))
  }
}

function withName(names: Set<string>, token: string, field: string): Set<string> {
  if (names.has(token)) throw new PayloadError(field, token, `has the name ${describeValue(JSON.parse(token))} twice`)
  return names.add(token)
}
