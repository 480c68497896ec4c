/**
 * Recovers a request body that the application's own parser, such as `express.json()`, has already consumed. Often only
 * the parsed value is left, so this file also detects numbers that parsing may have rounded.
 */
import { asBuffer, Encoded, stringify } from '../../contract/codecs/codec.ts'
import { describeValue, PayloadError } from '../../contract/errors/errors.ts'
import { Refusal } from '../errors.ts'
import type { Transport } from '../transport/transport.ts'

/** A JavaScript `number` represents every decimal literal of up to this many digits without loss. */
const EXACT_DIGITS = 15
const WAY_OUT = 'Mount the dashboard before the body parser'

/** Returns the body as bytes. If only parsed JSON is left, it serialises that again. */
export function restoreBody({ takenBody, headers }: Transport): Buffer {
  const value = takenBody?.value
  if (value instanceof Uint8Array) return asBuffer(value)
  if (typeof value === 'string') return Buffer.from(value)
  if (headers['content-length'] === '0') return Buffer.alloc(0)
  // Trust a parsed value only with a JSON content type. curl labels every body as a form by default, and a form parser
  // garbles JSON.
  if (value === undefined || !/json/i.test(headers['content-type'] ?? ''))
    throw new Refusal(
      'UNSUPPORTED',
      `a middleware of the application has already consumed this body, and has not kept it as JSON. ${WAY_OUT}`,
    )
  return Buffer.from(stringify(value))
}

/**
 * Returns a function that throws if the application's parser may have rounded a number in a payload. Returns
 * `undefined` if no parser has run, or if the parser has kept the body as text or bytes.
 *
 * Only a number with more than 15 digits can be rounded, but the original text is gone. If rounding has removed digits,
 * the re-serialised body is shorter than the original body. So a number had at most its remaining digits, plus one for
 * each missing byte.
 */
export function roundingCheckOf(transport: Transport): ((args: object, prefix: string) => void) | undefined {
  const { takenBody, headers } = transport
  if (typeof takenBody?.value !== 'object' || takenBody.value instanceof Uint8Array) return undefined
  const sent = headers['content-encoding'] ? undefined : headers['content-length']
  const lost = Math.max(0, Number(sent ?? Number.POSITIVE_INFINITY) - restoreBody(transport).length)
  return (args, prefix) => refuseRounded(args, prefix, lost)
}

function refuseRounded(args: object, prefix: string, lost: number): void {
  for (const [field, value] of Object.entries(args)) {
    if (!(value instanceof Encoded)) continue
    const doubtful = numbersIn(asBuffer(value.bytes).toString()).find(
      (number) => digitsOf(number) + lost > EXACT_DIGITS,
    )
    const problem = `has the number ${describeValue(doubtful)}, which the application's parser may have rounded`
    if (doubtful) throw new PayloadError(prefix + field, doubtful, `${problem}. ${WAY_OUT}, or send it as a string`)
  }
}

function numbersIn(json: string): string[] {
  return (
    json
      .replace(/\\./g, '')
      .replace(/"[^"]*"/g, '')
      .match(/\d[\d.e+-]*/g) ?? []
  )
}

/**
 * Counts the significant digits of a number. Zero counts as longer than it looks, because the client may have written
 * `1e-400`, which is five bytes longer and is parsed as 0.
 */
function digitsOf(number: string): number {
  return number === '0' ? EXACT_DIGITS - 4 : number.replace(/e.*|\./g, '').replace(/^0+/, '').length
}
