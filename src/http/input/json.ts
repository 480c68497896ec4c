/**
 * Splits the JSON body of a request into its members, without rounding their numbers.
 */
import { describeValue } from '../../contract/errors.js'
import { Scanner } from '../../contract/exact-json.js'
import { adviceOn, MISTAKES, type Mistake } from '../../contract/json-mistakes.js'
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
