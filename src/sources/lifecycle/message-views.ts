/**
 * Converts the store's internal `Message` into the objects that a driver returns, such as `StoredMessage` and
 * `StoredDeadLetter`. The listings and `inspection.ts` share these functions, so that they describe a message alike.
 */

import type { StoredDeadLetter, StoredMessage } from '../../contract/driver/driver.ts'
import { type ClaimRecord, type Message, wholeErrors } from './message.ts'
import { markOf } from './outages.ts'

/**
 * Converts a message to its listing format. Pass `bytes` to avoid reading `message.bytes`, which on PostgreSQL fetches
 * a large payload.
 */
export function storedMessage(message: Message, bytes = message.bytes): StoredMessage {
  const state = message.state as StoredMessage['state']
  const mark = markOf(message)
  return {
    ...shown(message, bytes),
    state,
    ...triesOf(message),
    ...(mark && { outageSince: mark.since }),
    ...(state === 'delayed' && { dueAt: message.dueAt }),
    ...(message.claim && holderOf(message, message.claim)),
  }
}

export function storedDeadLetter(message: Message, bytes = message.bytes): StoredDeadLetter {
  const { reason = '', attempts = 0, at: deadAt = 0 } = message.ending ?? {}
  return {
    ...shown(message, bytes),
    reason,
    attempts,
    deadAt,
    errors: wholeErrors(message.errors),
    ...cursorOf(message),
  }
}

export function cursorOf({ cursor }: Message): { readonly cursor: Uint8Array } | undefined {
  return cursor && { cursor: Buffer.from(cursor.json) }
}

export function triesOf(message: Message) {
  const { attempt, errors } = message
  const lastError = errors.at(-1)
  return { attempt, ...(lastError !== undefined && { lastError }), ...cursorOf(message) }
}

export function holderOf({ dueAt: leaseExpiresAt }: Message, claim: ClaimRecord) {
  const { consumer, claimedAt, progress, isCancelRequested } = claim
  const optional = { ...(progress && { progress }), ...(isCancelRequested && { cancelRequested: true as const }) }
  return { consumer, claimedAt, leaseExpiresAt, ...optional }
}

function shown({ id, deliveryCount, priority, key, headers, enqueuedAt, log }: Message, bytes: Uint8Array) {
  const optional = { ...(key !== undefined && { key }), ...(headers && { headers }), ...(log && { log: log.lines }) }
  return { id, bytes, deliveryCount, priority, enqueuedAt, ...optional }
}
