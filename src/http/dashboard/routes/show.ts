/**
 * Converts stored messages to the `Message` objects in the dashboard's responses. Payloads are passed on as text
 * without decoding, so this needs no codec, and rounds no number.
 */
import { isUtf8 } from 'node:buffer'
import { StringDecoder } from 'node:string_decoder'
import { asBuffer, storedJson } from '../../../contract/codecs/codec.ts'
import { originIn } from '../../../diagnosis/dead/routed.ts'
import { headlineOf } from '../../../diagnosis/errors.ts'
import type { SeenClaim } from '../../../diagnosis/evidence.ts'
import { newestErrorOf } from '../../../diagnosis/outage.ts'
import { describeParts } from '../../../diagnosis/parts.ts'
import { advancedIn } from '../../../engine/store/stored-cursor.ts'
import { resultErrorIn } from '../../../engine/store/stored-result.ts'
import type { Stored } from '../../../steering/scan.ts'
import type { Content, Message, QueueHistory } from '../answers.ts'

/** The size of a payload in a list. A longer one is truncated, and marked as such. @limit The dashboard */
const MAX_LISTED_BYTES = 256
/** The size of a payload in the view of one message. A longer one is truncated, and marked as such. @limit The dashboard */
const MAX_SHOWN_BYTES = 262_144

export interface View {
  readonly queue: string
  /** `true` if the queue uses the JSON codec. */
  readonly isJson: boolean
  readonly hidePayloads: boolean
}

/** Converts a message to a row of a listing: without headers, and with its payload and last error truncated. */
export function showListed(stored: Stored, view: View): Message {
  const error = lastErrorOf(stored)
  const errors = error === undefined ? [] : [headlineOf(error)]
  const origin = originIn(view.queue, stored)
  const routed = origin && { origin: { ...origin, reason: headlineOf(origin.reason) } }
  return { ...factsOf(stored), errors, ...routed, ...contentsOf(stored, view, MAX_LISTED_BYTES) }
}

export function showWhole(stored: Stored & { readonly stack?: string }, view: View): Message {
  const extras = !view.hidePayloads && { headers: stored.headers ?? {}, ...(stored.log && { log: stored.log }) }
  const stack = stored.stack !== undefined && { stack: stored.stack }
  const origin = originIn(view.queue, stored)
  return {
    ...factsOf(stored),
    errors: errorsOf(stored),
    ...stack,
    ...(origin && { origin }),
    ...extras,
    ...contentsOf(stored, view, MAX_SHOWN_BYTES),
  }
}

/**
 * Converts a claim for the table of oldest claims. If it has no progress value, its saved position (cursor) is shown
 * instead.
 */
export function showClaim(seen: SeenClaim): QueueHistory['claims'][number] {
  const { quietSince: _, waitsUntil: __, cursor, progress = advancedIn(cursor), ...claim } = seen
  const parts = describeParts(seen)
  return { ...claim, ...(parts && { parts }), ...(progress && { progress: contentOf(progress, true) }) }
}

export function lastErrorOf(stored: Stored): string | undefined {
  if ('endedAt' in stored) return stored.errors.at(-1)
  return 'reason' in stored ? stored.reason : newestErrorOf(stored)
}

/**
 * Returns a message's errors, oldest first. The final reason is appended if it differs from the last attempt's error,
 * as when the TTL expired.
 */
function errorsOf(stored: Stored): readonly string[] {
  const errors = 'errors' in stored ? stored.errors : []
  const last = 'reason' in stored || 'endedAt' in stored ? lastErrorOf(stored) : stored.lastError
  return last === undefined || last === errors.at(-1) ? errors : [...errors, last]
}

function factsOf(stored: Stored): Omit<Message, 'errors'> {
  const { id, priority, key, enqueuedAt } = stored
  const facts = { id, priority, enqueuedAt, ...(key !== undefined && { key }) }
  if ('deadAt' in stored) return { ...facts, state: 'dead', attempt: stored.attempts, deadAt: stored.deadAt }
  const { state, claimedAt, consumer = '' } = stored
  const holder = claimedAt !== undefined && { claimedAt, consumer }
  if ('endedAt' in stored)
    return { ...facts, state, attempt: stored.attempts, number: stored.number, endedAt: stored.endedAt, ...holder }
  const { attempt, dueAt } = stored
  return { ...facts, state, attempt, ...(dueAt !== undefined && { dueAt }), ...holder }
}

function contentsOf(
  stored: Stored,
  view: View,
  maxBytes: number,
): Pick<Message, 'payload' | 'parts' | 'progress' | 'cursor' | 'result'> {
  if (view.hidePayloads) return {}
  const parts = !('endedAt' in stored) && describeParts(stored)
  const progress = 'progress' in stored && stored.progress && { progress: contentOf(stored.progress, true, maxBytes) }
  const advanced = 'cursor' in stored && advancedIn(stored.cursor)
  const cursor = advanced && { cursor: contentOf(advanced, true, maxBytes) }
  const result = 'result' in stored && stored.result && { result: resultOf(stored.result, maxBytes) }
  return {
    payload: contentOf(stored.bytes, view.isJson, maxBytes),
    ...(parts && { parts }),
    ...progress,
    ...cursor,
    ...result,
  }
}

function resultOf(stored: Uint8Array, maxBytes: number): Content {
  const error = resultErrorIn(stored)
  return error === undefined
    ? contentOf(stored, true, maxBytes)
    : contentOf(Buffer.from(`Not stored: ${error}`), false, maxBytes)
}

export function contentOf(stored: Uint8Array, isJson: boolean, maxBytes = MAX_LISTED_BYTES): Content {
  const head = asBuffer(stored).subarray(0, maxBytes)
  const size = { bytes: stored.byteLength, isCut: stored.byteLength > maxBytes }
  // `StringDecoder` drops a multi-byte character that the truncation has split.
  const text = new StringDecoder().write(head)
  if (!isUtf8(stored) || /[^\P{Cc}\t\r\n\x7f-\x9f]/u.test(text))
    return { format: 'base64', text: head.toString('base64'), ...size }
  return { format: isJson && (size.isCut || storedJson(stored)) ? 'json' : 'text', text, ...size }
}
