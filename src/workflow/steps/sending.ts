/**
 * Sends the messages of steps. They travel in the ack of a turn, so each is stored once.
 *
 * A turn sends one portion to each queue. The rest waits in feeds, as does a portion whose queue has no room.
 */
import { asBuffer, json } from '../../contract/codec.js'
import type { NewMessage } from '../../contract/driver.js'
import { LimitError } from '../../contract/errors.js'
import { RUN_HEADER } from '../../contract/names.js'
import { name as idRule } from '../../contract/options.js'
import { failure } from '../../engine/claims/report.js'
import { describeReason } from '../../engine/reporting/describe.js'
import type { OpenQueue } from '../../engine/store/open-queue.js'
import { PORTION } from '../records.js'
import type { Draft } from '../runs/draft.js'
import { MAX_MAP_BYTES } from '../runs/limits.js'
import { type RunRecord, retryMessage, turnMessage } from '../runs/record.js'
import { postponeCheck } from './checks.js'
import type { Refusal } from './inputs.js'
import { isOver, mustFeed, type Step } from './step.js'

const PORTION_BYTES = 512 * 1024
/** The pauses before a full queue gets the next try. */
const FIRST_PAUSE_MS = 20
const MAX_PAUSE_MS = 5_000

/** A retried step keeps the ids of its messages, so that effects stay idempotent by them. */
const AGAIN = { ifExists: 'again' } as const

/** The fields that all messages of a step share. */
type Envelope = Omit<NewMessage, 'id' | 'bytes'>

/** By the index of a payload: the headers that middleware has given it, where they differ from those of the envelope. */
type OwnHeaders = Record<number, Readonly<Record<string, string>>>

interface Feed {
  readonly envelope: Envelope
  /** As base64. `null` stands for an input that was done before the retry of its run. */
  readonly payloads: readonly (string | null)[]
  readonly headers?: OwnHeaders | undefined
}

interface Portion {
  readonly payloads: (Uint8Array | null)[]
  headers?: OwnHeaders | undefined
  bytes: number
}

/** Sends a new step, or fails it if one of its messages cannot be stored. After a retry, `done` has the inputs to leave out. */
export function sendStep(
  draft: Draft,
  step: Step,
  to: OpenQueue<unknown>,
  messages: NewMessage[] | Refusal,
  done?: ReadonlySet<number>,
): void {
  if (!Array.isArray(messages)) return refuse(draft, step, messages)
  const { id: _, bytes: __, ...given } = messages[0] as NewMessage
  const envelope: Envelope = { ...given, headers: { ...given.headers, [RUN_HEADER]: draft.run }, ...(done && AGAIN) }
  const room = roomIn(to)
  let portions: Portion[]
  try {
    // The id of a run that a schedule has started may be longer than `start` allows.
    idRule(draft.ids.reportPrefix(step) + step.total, 'the id of the step')
    portions = portionsOf(messages, Buffer.byteLength(JSON.stringify(envelope.headers)), room, done)
  } catch (error) {
    return refuse(draft, step, { index: 0, error })
  }
  for (const { bytes } of portions) draft.bytes += bytes
  if (fitsIntoTurn(draft, step, portions[0] as Portion, room)) send(draft, step, envelope, portions.shift() as Portion)
  if (portions.length > 0) keepFeeds(draft, step, envelope, portions)
}

/** Sends the next feed of each step, as far as their queues allow. */
export async function sendFeeds(draft: Draft): Promise<void> {
  const { timers } = draft.record
  for (const step of draft.openSteps.filter(mustFeed)) {
    if (draft.fullQueues.includes(step.queue) || draft.sentTo.has(step.queue)) continue
    const [feed] = await draft.read<Feed>([draft.ids.feedPrefix(step) + (step.fed ?? 0)])
    const { envelope, payloads, headers } = feed as Feed
    step.fed = (step.fed ?? 0) + 1
    send(draft, step, envelope, {
      payloads: payloads.map((each) => (each === null ? null : Buffer.from(each, 'base64'))),
      headers,
      bytes: PORTION_BYTES,
    })
  }
  timers.feed = draft.sentTo.size > 0 ? draft.timerIn(0) : draft.backOff(timers.feed, FIRST_PAUSE_MS, MAX_PAUSE_MS)
}

function refuse(draft: Draft, step: Step, { index, error }: Refusal): void {
  step.failedAt = index
  draft.endStep(step, failure(`${index > 0 ? `input ${index}: ` : ''}${describeReason(error)}`))
}

/** A portion fills half of a bounded queue at most. So the next one fits before the workers run out of messages. */
function roomIn({ settings }: OpenQueue<unknown>) {
  const { maxLength, maxBytes } = settings?.limits ?? {}
  return {
    length: Math.min(PORTION, Math.ceil((maxLength ?? Number.POSITIVE_INFINITY) / 2)),
    bytes: Math.min(PORTION_BYTES, (maxBytes ?? Number.POSITIVE_INFINITY) / 2),
    maxBytes: maxBytes ?? Number.POSITIVE_INFINITY,
  }
}

type Room = ReturnType<typeof roomIn>

function portionsOf(
  messages: readonly NewMessage[],
  headerBytes: number,
  room: Room,
  done?: ReadonlySet<number>,
): Portion[] {
  const portions: Portion[] = []
  const shared = JSON.stringify(messages[0]?.headers)
  let ownBytes = 0
  for (const [index, { bytes: payload, headers }] of messages.entries()) {
    const isOwn = JSON.stringify(headers) !== shared
    const moreBytes = isOwn ? Buffer.byteLength(JSON.stringify(headers ?? {})) : 0
    const bytes = payload.byteLength + headerBytes + moreBytes
    ownBytes += moreBytes
    if (ownBytes > MAX_MAP_BYTES) throw new LimitError('maxMapBytes', MAX_MAP_BYTES, ownBytes)
    if (bytes > room.maxBytes) throw new LimitError('maxBytes', room.maxBytes, bytes)
    let last = portions.at(-1)
    if (!last || last.payloads.length === room.length || last.bytes + bytes > room.bytes) {
      last = { payloads: [], bytes: 0 }
      portions.push(last)
    }
    if (isOwn) keepHeaders(last, headers)
    last.payloads.push(done?.has(index) ? null : payload)
    last.bytes += bytes
  }
  return portions
}

function keepHeaders(portion: Portion, headers: NewMessage['headers'] = {}): void {
  portion.headers ??= {}
  portion.headers[portion.payloads.length] = headers
}

function fitsIntoTurn(draft: Draft, { queue }: Step, { payloads, bytes }: Portion, room: Room): boolean {
  const sent = draft.sentTo.get(queue)
  if (draft.fullQueues.includes(queue)) return false
  return !sent || (sent.length + payloads.length <= room.length && sent.bytes + bytes <= room.bytes)
}

function send(draft: Draft, step: Step, shared: Envelope, { payloads, headers, bytes }: Portion): void {
  const { queue, kind } = step
  const [messagePrefix, reportPrefix] = [draft.ids.messagePrefix(step), draft.ids.reportPrefix(step)]
  for (const [at, payload] of payloads.entries()) {
    const envelope = headers?.[at] ? { ...shared, headers: { ...headers[at], [RUN_HEADER]: draft.run } } : shared
    const index = step.sent++
    if (!payload) {
      step.ended += 1
      continue
    }
    const id = messagePrefix + index
    const message =
      kind === 'queue' ? { ...envelope, id, bytes: payload } : withParent(id, reportPrefix + index, payload, envelope)
    draft.carry({ queue, message })
    if (kind === 'workflow' && shared.ifExists) draft.carry({ queue, message: retryOfChild(id, payload) })
  }
  const sent = draft.sentTo.get(queue) ?? { length: 0, bytes: 0 }
  draft.sentTo.set(queue, { length: sent.length + payloads.length, bytes: sent.bytes + bytes })
  postponeCheck(draft)
  if (isOver(step)) draft.endStep(step)
}

function withParent(id: string, parent: string, firstRecord: Uint8Array, envelope: Envelope): NewMessage {
  const { [RUN_HEADER]: _, ...headers } = envelope.headers ?? {}
  const message = turnMessage(id, id, { ...json<RunRecord>().decode(firstRecord), parent })
  return { ...message, delayMs: envelope.delayMs, ...(Object.keys(headers).length > 0 && { headers }) }
}

/** The first record starts a child that is forgotten by now. This message lets one go on that is still kept. */
function retryOfChild(id: string, firstRecord: Uint8Array): NewMessage {
  const { input: result, isInputEncoded: isEncoded } = json<RunRecord>().decode(firstRecord)
  return retryMessage(id, { isFromParent: true, input: { result, isEncoded } })
}

function keepFeeds(draft: Draft, step: Step, envelope: Envelope, portions: readonly Portion[]): void {
  const prefix = draft.ids.feedPrefix(step)
  for (const [index, { payloads, headers }] of portions.entries()) {
    const feed: Feed = {
      envelope,
      payloads: payloads.map((payload) => payload && asBuffer(payload).toString('base64')),
      headers,
    }
    draft.keep(prefix + index, feed)
  }
  step.feeds = portions.length
  draft.record.timers.feed = draft.timerIn(draft.fullQueues.includes(step.queue) ? FIRST_PAUSE_MS : 0)
}
