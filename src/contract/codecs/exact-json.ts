/**
 * Reads JSON without rounding its numbers. `JSON.parse` checks the syntax, and a second pass walks the tokens of the valid text,
 * and copies them. A reviver would get each number's text too, but no repeated name, and deep nesting would overflow its stack.
 */
import { describeValue, PayloadError } from '../errors/errors.ts'
import { MAX_DEPTH, tooDeep } from './json-depth.ts'
import { endOfString } from './json-syntax-errors.ts'

const INTEGER = /^-?\d+$/

/** Returns one value without white space. Throws a `SyntaxError` if the text is no JSON. */
export function compact(text: string, field: string): Buffer {
  JSON.parse(text)
  return new Scanner(text).copyValue(field)
}

/** Parses valid JSON from outside. An integer beyond 2^53 becomes a string. Refuses any other number that would change. */
export function parseExactly(text: string, field: string): unknown {
  return parseQuoting(text, (token) => {
    if (!isChangedFraction(token)) return isLongInteger(token)
    const problem = `has the number ${describeValue(token)}, which would become ${Number(token)}: send it as a string, or round it`
    throw new PayloadError(field, token, problem)
  })
}

/** Parses valid JSON, with a string in place of each chosen token. */
export function parseQuoting(text: string, isChosen: (token: string) => boolean): unknown {
  const scanner = new Scanner(text)
  const tokens: string[] = []
  for (let token = scanner.next(); token; token = scanner.next()) tokens.push(isChosen(token) ? `"${token}"` : token)
  return JSON.parse(tokens.join(''))
}

export function isLongInteger(token: string): boolean {
  return INTEGER.test(token) && !Number.isSafeInteger(Number(token))
}

/** A number with an exponent counts as a fraction. */
export function isChangedFraction(token: string): boolean {
  return /^[-\d]/.test(token) && !INTEGER.test(token) && !isExact(token)
}

/** `5000.0` is exact. So is `0.10000000000000001`, because C and others print the `number` 0.1 with 17 digits. */
export function isExact(literal: string): boolean {
  const number = Number(literal)
  const isPrintedAs = (printed: string) => {
    const [given, kept] = [digitsOf(literal), digitsOf(printed).replace(/0+$/, '')]
    return given.startsWith(kept) && !/[1-9]/.test(given.slice(kept.length))
  }
  if (!Number.isFinite(number)) return false
  return isPrintedAs(String(number)) || (!Number.isInteger(number) && isPrintedAs(number.toPrecision(17)))
}

/** The digits from the first that is not 0. */
function digitsOf(number: string): string {
  return number.replace(/e.*|[-.]/gi, '').replace(/^0+/, '')
}

/** Walks the tokens of valid JSON. */
export class Scanner {
  readonly text: string
  readonly #pattern = /[{}[\]:,"]|[\w.+-]+/g
  /** No copy is longer than the text. */
  #copy: Buffer | undefined

  constructor(text: string) {
    this.text = text
  }

  /** Returns `''` at the end. A string gets its shortest form, because Python escapes each letter outside ASCII. */
  next(): string {
    const found = this.#pattern.exec(this.text)
    if (found?.[0] !== '"') return found?.[0] ?? ''
    this.#pattern.lastIndex = endOfString(this.text, found.index)
    const token = this.text.slice(found.index, this.#pattern.lastIndex)
    return token.includes('\\') ? JSON.stringify(JSON.parse(token)) : token
  }

  /** Copies the next value. Refuses a name that an object has twice, because parsers differ on which value counts. */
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
      // A call of `write` costs more than all the rest.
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
