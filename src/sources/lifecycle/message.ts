/**
 * A message and its states, from its enqueue until its outcome is forgotten.
 *
 *     delayed ──its delay is over──▶ ready ──claim──▶ claimed ──ack──▶ done
 *        ▲                             ▲                 │
 *        └────────── retry ────────────┴──── release ────┤
 *                                                        └──no attempt left──▶ dead
 *
 * `cancelled` and `expired` are the other two ends; `dead-elsewhere` is a dead letter that another queue keeps.
 */
import type { CarriedMessage, NewMessage } from '../../contract/driver.js'
import { FOLLOW_UP, isRequest, timeoutOf } from '../../contract/names.js'
import type { AllFields } from '../../contract/options.js'

export type State = 'ready' | 'delayed' | 'claimed' | 'dead' | EndState

/** The message is over. The store keeps its outcome for a while. */
export type EndState = 'done' | 'dead-elsewhere' | 'cancelled' | 'expired'

/** Stands for an instant that never comes. */
export const NEVER = Number.POSITIVE_INFINITY

/** The `dueAt` of each follow-up. No release makes it ready by time, and each can show it as a date. */
export const FOLLOW_UP_DUE_AT = Date.UTC(9999, 11, 31)

/** A longer reason is cut. */
const REASON_CHARACTERS = 2_000
export const NO_ERRORS: readonly string[] = []
export const NO_BYTES = new Uint8Array(0)

/** Instants are epoch milliseconds. */
export interface Message {
  readonly id: string
  readonly priority: number
  readonly enqueuedAt: number
  /** Bytes of the payload and of the headers, as `maxBytes` counts them. */
  readonly size: number
  bytes: Uint8Array
  key: string | undefined
  headers: Readonly<Record<string, string>> | undefined
  /** How long the message may stay ready before its first claim. */
  ttlMs: number | undefined
  readonly whenExpired: 'drop' | 'dead-letter'

  state: State
  /** When this state ends by itself, with the delay, the lease or the time to live. */
  dueAt: number
  /** With `arrival` the message's position among those of its priority. The end of a delay counts as an arrival. */
  arrivedAt: number
  arrival: number
  /** Where a ready message stands: see `order.ts`. */
  rank: number
  place: number
  /** The number of the attempt that is under way, or comes next. From 1. */
  attempt: number
  /** How often a consumer got the message, the present claim included. */
  deliveryCount: number
  /** How often in a row the message came back without a counted attempt. */
  returns: number
  /** Why its attempts failed, oldest first. */
  errors: readonly string[]
  /** Only while the message is claimed. */
  claim: ClaimRecord | undefined
  /** Only when the message is dead or has ended. */
  ending: Ending | undefined
}

export interface ClaimRecord {
  readonly token: string
  readonly fence: number
  readonly claimedAt: number
  readonly consumer: string
  readonly isAtMostOnce: boolean
  isCancelRequested: boolean
  progress: Uint8Array | undefined
}

export interface Ending {
  /** Its number among the dead letters, or among the ended messages. */
  readonly number: number
  readonly at: number
  /** Why the message is dead. */
  readonly reason?: string | undefined
  /** Where the error of `reason` was thrown. */
  readonly stack?: string | undefined
  /** How many attempts it had when it died. */
  readonly attempts?: number
  readonly result?: Uint8Array | undefined
}

/** The size of a message as `maxBytes` and `maxBatchBytes` count it: its payload and its headers. */
export function sizeOf({ bytes, headers }: Pick<NewMessage, 'bytes' | 'headers'>): number {
  let size = bytes.byteLength
  for (const name in headers) size += Buffer.byteLength(name) + Buffer.byteLength(headers[name] as string)
  return size
}

export function isFollowUp({ id, ifExists }: NewMessage): boolean {
  return ifExists === 'again' && id.startsWith(FOLLOW_UP)
}

/** Groups the messages that a settlement forwards by their queue. */
export function byQueue(carried: readonly CarriedMessage[]): Map<string, NewMessage[]> {
  const batches = new Map<string, NewMessage[]>()
  for (const { queue, message } of carried) {
    const batch = batches.get(queue)
    if (batch) batch.push(message)
    else batches.set(queue, [message])
  }
  return batches
}

type Kept = 'id' | 'priority' | 'bytes' | 'key' | 'headers' | 'ttlMs' | 'whenExpired'
/** The enqueue acts on these, and does not store them. */
type Used = 'delayMs' | 'ifExists' | 'isCopy'

/** A message as it arrives, before it has a place. */
export function newMessage(source: AllFields<NewMessage, Kept | Used>, now: number): Message {
  const { id, priority, bytes, key, headers, ttlMs, whenExpired = 'drop' } = source
  return {
    id,
    priority,
    enqueuedAt: now,
    size: sizeOf(source),
    bytes,
    key,
    headers,
    ttlMs: ttlMs && Math.min(Math.ceil(ttlMs), Number.MAX_SAFE_INTEGER),
    whenExpired,
    state: 'ready',
    dueAt: NEVER,
    arrivedAt: now,
    arrival: 0,
    rank: 0,
    place: 0,
    attempt: 1,
    deliveryCount: 0,
    returns: 0,
    errors: NO_ERRORS,
    claim: undefined,
    ending: undefined,
  }
}

/** When a ready message expires. The first claim ends a time to live, but not the timeout of a request. */
export function expiryOf({ id, enqueuedAt, arrivedAt, deliveryCount, ttlMs = NEVER }: Message): number {
  if (isRequest(id)) return enqueuedAt + timeoutOf(id)
  return deliveryCount > 0 ? NEVER : arrivedAt + ttlMs
}

/** Whether the store keeps the outcome of a message that ends. It keeps none for a requester that has stopped waiting. */
export function keepsOutcome({ id, claim }: Message, state: EndState): boolean {
  return !isRequest(id) || (state !== 'cancelled' && state !== 'expired' && !claim?.isCancelRequested)
}

/** The reason of an attempt whose lease has ended. The first release wrote "lapsed". */
export const LOST_LEASE = /the lease (?:ended|lapsed) on attempt \d+ of \d+/

/** Counts the lost leases by their reasons. A stored counter would miss those that a process of an earlier release ends. */
export function countLostLeases({ errors }: Message): number {
  return errors.filter((reason) => LOST_LEASE.exec(reason)?.[0] === reason).length
}

/** A reason as it is stored. */
export function cutReason(reason: string): string {
  return reason.length > REASON_CHARACTERS ? `${reason.slice(0, REASON_CHARACTERS)}…` : reason
}
