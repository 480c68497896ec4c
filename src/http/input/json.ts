/**
 * Reads JSON without rounding its numbers. `JSON.parse` checks the syntax, but Node 20 does not give it the text of a number.
 * So a second pass walks the tokens of the valid text, and copies them.
 */
import { MAX_DEPTH, tooDeep } from '../../contract/codec.js'
import { describeValue, PayloadError } from '../../contract/errors.js'
import { adviceOn, endOfString, MISTAKES, type Mistake } from '../../contract/json-mistakes.js'
import { Refusal } from '../errors.js'

const BODY_MISTAKES: readonly Mistake[] = [
  [/^[^{"]*=/, 'It looks like a form'],
  ...MISTAKES,
  [/}\s*{/, 'Send one object with each request'],
]

/** Returns the value of each member of an object, without white space. An empty text and `null` have no members. */
export function membersOf(text: string): Map<string, Buffer> {
  const members = new Map<string, Buffer>()
  if (/^\s*(null\s*)?$/.test(text)) return members
  checkSyntax(text)
  const scanner = new Scanner(text)
  // The scanner takes the values, so this loop sees only names and the signs around them.
  for (let token = scanner.next(); token !== '}'; token = scanner.next()) {
    if (!token.startsWith('"')) continue
    const name: string = JSON.parse(token)
    if (members.has(name)) throw new Refusal('INVALID_OPTION', `the body has ${describeValue(name)} twice`)
    scanner.next()
    members.set(name, scanner.copyValue(name))
  }
  return members
}

/** Returns one value without white space. Throws a `SyntaxError` if the text is no JSON. */
export function compact(text: string, field: string): Buffer {
  JSON.parse(text)
  return new Scanner(text).copyValue(field)
}

/** As `JSON.parse`, but refuses a number that would become another one. */
export function parseExactly(text: string, field: string): unknown {
  const scanner = new Scanner(text)
  for (let token = scanner.next(); token; token = scanner.next()) {
    if (!/^[-\d]/.test(token) || isExact(token)) continue
    const problem = `has the number ${describeValue(token)}, which would become ${Number(token)}: send it as a string, or round it`
    throw new PayloadError(field, token, problem)
  }
  return JSON.parse(text)
}

/** `5000.0` is exact. So is `0.10000000000000001`, because C and others print the `number` 0.1 with 17 digits. */
function isExact(literal: string): boolean {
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
class Scanner {
  readonly #pattern = /[{}[\]:,"]|[\w.+-]+/g
  /** No copy is longer than the text. */
  #copy: Buffer | undefined

  constructor(readonly text: string) {}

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

/** Shows no part of the text, because a body that is no JSON may be a form with a key in it. */
function checkSyntax(text: string): void {
  let problem = 'it is another kind of value'
  try {
    const value = JSON.parse(text)
    if (typeof value === 'object' && !Array.isArray(value)) return
  } catch (error) {
    problem = (error as Error).message.replace(/, (\.\.\.)?".*|^".*/s, '') || 'it is no JSON'
  }
  throw new Refusal('INVALID_OPTION', `the body must be a JSON object: ${problem}${adviceOn(text, BODY_MISTAKES)}`)
}
