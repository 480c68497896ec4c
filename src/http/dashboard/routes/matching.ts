/**
 * Decides which messages a filter chooses. Searches, groups and changes share it, so a change meets the letters that a page has shown.
 */
import { asBuffer } from '../../../contract/codec.js'
import { InvalidOptionError } from '../../../contract/errors.js'
import type { Rule } from '../../../contract/options.js'
import { groupOf } from '../../../diagnosis/errors.js'
import type { Stored } from './scan.js'
import { errorsOf } from './show.js'

export interface ErrorFilter {
  /** The text of a group. */
  readonly error?: string | undefined
  /** A part of the error, in any case. */
  readonly text?: string | undefined
}

/** An empty text is a part of every error. So a form that was left empty would purge all dead letters. */
export const filledText: Rule = (value, field) => {
  if (typeof value !== 'string' || value === '') throw new InvalidOptionError(field, value, 'a non-empty string')
}

export function fitsError(given: string | undefined, { error, text }: ErrorFilter): boolean {
  if (error !== undefined && (given === undefined || groupOf(given) !== error)) return false
  return text === undefined || (given !== undefined && contains(given, text))
}

/** Whether the id, the key or an error has the text. Or the payload or a header, unless they are hidden. */
export function mentions(stored: Stored, text: string, hidePayloads: boolean): boolean {
  if ([stored.id, stored.key ?? '', ...errorsOf(stored)].some((part) => contains(part, text))) return true
  if (hidePayloads) return false
  // JSON has stored quotes, backslashes and line breaks as escapes.
  const forms = new Set([text, JSON.stringify(text).slice(1, -1)])
  const parts = [asBuffer(stored.bytes).toString(), ...Object.entries(stored.headers ?? {}).flat()]
  return parts.some((part) => [...forms].some((form) => contains(part, form)))
}

function contains(whole: string, part: string): boolean {
  return whole.toLowerCase().includes(part.toLowerCase())
}
