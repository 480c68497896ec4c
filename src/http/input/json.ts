/**
 * Splits a JSON request body into its top-level properties for `arguments.ts`. The values stay JSON text, so that the
 * numbers in a payload are not rounded.
 */

import { Scanner } from '../../contract/codecs/exact-json.ts'
import { adviceOn, MISTAKES, type Mistake } from '../../contract/codecs/json-syntax-errors.ts'
import { describeValue } from '../../contract/errors/errors.ts'
import { Refusal } from '../errors.ts'

const BODY_MISTAKES: readonly Mistake[] = [
  [/^[^{"]*=/, 'It looks like a form'],
  ...MISTAKES,
  [/}\s*{/, 'Send one object with each request'],
]

/** The number of messages in one HTTP request to a `batch/` route. @limit HTTP */
export const MAX_BATCH_MESSAGES = 100

/** The properties of a JSON object: each name with the JSON text of its value, without whitespace. */
export type Members = Map<string, Buffer>

/** Returns the properties of a JSON object. An empty body and `null` count as an empty object. */
export function membersOf(text: string): Members {
  const scanner = scannerOf(text)
  return readObject(scanner, 'the body', (name) => scanner.copyValue(name))
}

/** Returns the properties of each message in the body of a batch. */
export function messagesOf(text: string): Members[] {
  const scanner = scannerOf(text)
  const wrongShape = (problem: string) =>
    new Refusal('INVALID_OPTION', `the body of a batch must be {"messages": [...]}, but ${problem}`)
  const messages = readObject(scanner, 'the body', (name) => {
    if (name !== 'messages') throw wrongShape(`it has ${describeValue(name)}`)
    if (scanner.next() !== '[') throw wrongShape('messages is not an array')
    return readMessages(scanner)
  }).get('messages')
  if (!messages) throw wrongShape('it is empty')
  return messages
}

function readMessages(scanner: Scanner): Members[] {
  const messages: Members[] = []
  for (let token = scanner.next(); token !== ']'; token = scanner.next()) {
    if (token === ',') continue
    const field = `messages[${messages.length}]`
    if (messages.length === MAX_BATCH_MESSAGES)
      throw new Refusal(
        'LIMIT',
        `a batch has at most ${MAX_BATCH_MESSAGES} messages: send ${field} and the rest in another`,
      )
    if (token !== '{') throw new Refusal('INVALID_OPTION', `${field} must be a JSON object`)
    messages.push(readObject(scanner, field, (name) => scanner.copyValue(`${field}.${name}`)))
  }
  return messages
}

function readObject<T>(scanner: Scanner, field: string, readValue: (name: string) => T): Map<string, T> {
  const members = new Map<string, T>()
  // `readValue` consumes the values, so this loop sees only property names and punctuation.
  for (let token = scanner.next(); token !== '}'; token = scanner.next()) {
    if (!token.startsWith('"')) continue
    const name: string = JSON.parse(token)
    if (members.has(name)) throw new Refusal('INVALID_OPTION', `${field} has ${describeValue(name)} twice`)
    scanner.next()
    members.set(name, readValue(name))
  }
  return members
}

function scannerOf(text: string): Scanner {
  if (/^\s*(null\s*)?$/.test(text)) return new Scanner('{}')
  checkSyntax(text)
  return new Scanner(text)
}

/**
 * Throws unless the text is a JSON object. The error quotes none of the text, because it may be a form that contains an
 * access key.
 */
function checkSyntax(text: string): void {
  let problem = 'it is another kind of value'
  try {
    const value = JSON.parse(text)
    if (typeof value === 'object' && !Array.isArray(value)) return
  } catch (error) {
    problem = (error as Error).message.replace(/, (\.\.\.)?".*|^".*/s, '') || 'it is not valid JSON'
  }
  throw new Refusal('INVALID_OPTION', `the body must be a JSON object: ${problem}${adviceOn(text, BODY_MISTAKES)}`)
}
