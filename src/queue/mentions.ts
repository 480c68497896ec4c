/**
 * Tests whether a stored message contains a search text. The `text` filter of `queue.peek()`, the CLI and the
 * dashboard's search share it, so that they all match the same messages.
 */
import { asBuffer } from '../contract/codecs/codec.ts'
import type { LogLine } from '../contract/driver/driver.ts'
import { originOf } from '../contract/reserved/origin.ts'

/**
 * Matches a run of JSON escape sequences. The limit of 1,000 keeps a very long run from overflowing the regex engine's
 * stack.
 */
const JSON_ESCAPES = /(?:\\u[\da-fA-F]{4}|\\["\\/bfnrt]){1,1000}/g

/** The searchable fields of a stored message, in any state. */
export interface Searchable {
  readonly id: string
  readonly bytes: Uint8Array
  readonly key?: string | undefined
  readonly headers?: Readonly<Record<string, string>>
  readonly errors?: readonly string[]
  readonly reason?: string
  readonly lastError?: string | undefined
  readonly result?: Uint8Array
  readonly log?: readonly LogLine[]
}

/**
 * Whether the message's id, key or one of its errors contains `text`. Unless `hidePayloads` is set, it also searches
 * the payload, the headers, the result and the log.
 */
export function mentions(message: Searchable, text: string, hidePayloads = false): boolean {
  const { id, key = '', errors = [], reason = '', lastError = '', bytes, headers = {}, result, log = [] } = message
  const origin = originOf(headers)
  const alwaysShown = [id, key, reason, lastError, ...errors, ...(origin ? [origin.id, origin.reason] : [])]
  if (alwaysShown.some((part) => contains(part, text))) return true
  if (hidePayloads) return false
  const values = (result ? [bytes, result] : [bytes]).map((value) => asBuffer(value).toString())
  const parts = [...values, ...Object.entries(headers).flat(), ...log.map((line) => line.text)]
  return parts.some((part) => contains(part, text)) || values.some((value) => containsJson(value, text))
}

/**
 * Whether `whole` contains the JSON fragment `part`, ignoring the whitespace around punctuation. For example,
 * `"customer": "c31"` matches `{"customer":"c31"}`.
 */
function containsJson(whole: string, part: string): boolean {
  return /["{}[\]]/.test(part) && contains(withoutLayout(whole), withoutLayout(part.trim()))
}

function withoutLayout(json: string): string {
  return json.replace(/\s+/g, ' ').replace(/ (?=[{}[\],:])|(?<=[{}[\],:]) /g, '')
}

/**
 * A case-insensitive substring test that also decodes JSON escapes in `whole`. For example, `Müller` matches
 * `"M\u00fcller"`.
 */
export function contains(whole: string, part: string): boolean {
  const hasPart = (text: string): boolean => text.toLowerCase().includes(part.toLowerCase())
  return (
    hasPart(whole) || (whole.includes('\\') && hasPart(whole.replace(JSON_ESCAPES, (all) => JSON.parse(`"${all}"`))))
  )
}
