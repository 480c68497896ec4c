/**
 * Searches one message for a text. `peek`, the command and the routes share this.
 */
import { asBuffer } from '../contract/codecs/codec.ts'
import type { LogLine } from '../contract/driver/driver.ts'
import { originOf } from '../contract/reserved/origin.ts'

/** The bound keeps a text of nothing but escapes from overflowing the stack. */
const JSON_ESCAPES = /(?:\\u[\da-fA-F]{4}|\\["\\/bfnrt]){1,1000}/g

/** A stored message in any state. */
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

/** Whether the id, the key or an error has the text. Or the payload, a header, the result or the log, unless they are hidden. */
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

/** Compares a piece of JSON in any layout, so `"customer": "c31"` is a part of `{"customer":"c31"}`. */
function containsJson(whole: string, part: string): boolean {
  return /["{}[\]]/.test(part) && contains(withoutLayout(whole), withoutLayout(part.trim()))
}

function withoutLayout(json: string): string {
  return json.replace(/\s+/g, ' ').replace(/ (?=[{}[\],:])|(?<=[{}[\],:]) /g, '')
}

/** Ignores case. JSON may hold any character as an escape, so `Müller` is also a part of `"M\u00fcller"`. */
export function contains(whole: string, part: string): boolean {
  const hasPart = (text: string): boolean => text.toLowerCase().includes(part.toLowerCase())
  return (
    hasPart(whole) || (whole.includes('\\') && hasPart(whole.replace(JSON_ESCAPES, (all) => JSON.parse(`"${all}"`))))
  )
}
