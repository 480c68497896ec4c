/**
 * Searches one message for a text. `peek`, the command and the routes share this.
 */
import { asBuffer } from '../contract/codec.js'
import type { LogLine } from '../contract/driver.js'

/** A stored message in any state. */
interface Searchable {
  readonly id: string
  readonly bytes: Uint8Array
  readonly key?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly errors?: readonly string[]
  readonly reason?: string
  readonly lastError?: string
  readonly result?: Uint8Array
  readonly log?: readonly LogLine[]
}

/** Whether the id, the key or an error has the text. Or the payload, a header, the result or the log, unless they are hidden. */
export function mentions(message: Searchable, text: string, hidePayloads = false): boolean {
  const { id, key = '', errors = [], reason = '', lastError = '', bytes, headers = {}, result, log = [] } = message
  if ([id, key, reason, lastError, ...errors].some((part) => contains(part, text))) return true
  if (hidePayloads) return false
  // JSON has stored quotes, backslashes and line breaks as escapes.
  const forms = new Set([text, JSON.stringify(text).slice(1, -1)])
  const values = (result ? [bytes, result] : [bytes]).map((value) => asBuffer(value).toString())
  const parts = [...values, ...Object.entries(headers).flat(), ...log.map((line) => line.text)]
  return parts.some((part) => [...forms].some((form) => contains(part, form)))
}

export function contains(whole: string, part: string): boolean {
  return whole.toLowerCase().includes(part.toLowerCase())
}
