/**
 * Implements `queue.peek()` for waiting and claimed messages, and `queue.explain()`. It also converts the driver's
 * stored messages and dead letters to their public types, for the other listings in this folder.
 */

import type { DeadLetter, QueuedMessage, WaitingFilter } from '../contract/api/queue.ts'
import { unlessRefused } from '../contract/codecs/codec-calls.ts'
import type { Explanation, Page, StoredDeadLetter, StoredMessage } from '../contract/driver/driver.ts'
import { decode } from '../engine/store/messages.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { countsOf, splitsIn } from '../engine/store/stored-cursor.ts'
import { withValues } from '../engine/store/stored-result.ts'
import { pageOfKey } from './key-listing.ts'
import { explainStored } from './moved.ts'
import { pages } from './paging.ts'

type States = readonly StoredMessage['state'][]

const STATES: States = ['ready', 'delayed', 'claimed']

/**
 * Lists messages without claiming them: the ready, then the delayed, then the claimed ones. With `ids`, it lists those
 * messages in that order.
 */
export function listing<T>(
  queue: OpenQueue<T>,
  { state, key, ids, limit = Number.POSITIVE_INFINITY }: WaitingFilter,
): AsyncGenerator<QueuedMessage<T>, undefined> {
  const states = state ? [state] : STATES
  return ids ? listByIds(queue, [...ids], states, key, limit) : listByStates(queue, states, key, limit)
}

async function* listByStates<T>(
  queue: OpenQueue<T>,
  states: States,
  key: string | undefined,
  limit: number,
): AsyncGenerator<QueuedMessage<T>, undefined> {
  let left = limit
  for (const state of states) {
    const read = (page: Page) =>
      key === undefined ? queue.call((driver) => driver.list(state, page)) : pageOfKey(queue, key, state, page)
    for await (const page of pages(read, left)) {
      left -= page.length
      for (const stored of page) yield await toQueuedMessage(queue, stored)
    }
  }
}

async function* listByIds<T>(
  queue: OpenQueue<T>,
  ids: readonly string[],
  states: States,
  key: string | undefined,
  limit: number,
): AsyncGenerator<QueuedMessage<T>, undefined> {
  let left = limit
  for (const id of ids) {
    const found = await queue.call((driver) => driver.inspect(id))
    if (!found || found.state === 'dead' || !states.includes(found.state)) continue
    if (key !== undefined && found.key !== key) continue
    const { errors: _, blockedBy: __, ...stored } = found
    yield await toQueuedMessage(queue, stored)
    if (--left === 0) return
  }
}

/**
 * Implements `queue.explain()`. It decodes the driver's explanation, and adds the number of finished parts if a
 * `resumable` operator has split the message into parts.
 */
export async function explain<T>(queue: OpenQueue<T>, id: string): Promise<Explanation> {
  const stored = await queue.call((driver) => explainStored(driver, id))
  const split = 'cursor' in stored ? splitsIn(stored.cursor).at(-1) : undefined
  return { ...withValues(stored), ...(split && { parts: countsOf(split) }) }
}

export async function toQueuedMessage<T>(queue: OpenQueue<T>, stored: StoredMessage): Promise<QueuedMessage<T>> {
  const {
    key,
    headers = {},
    lastError,
    dueAt,
    claimedAt,
    leaseExpiresAt,
    consumer,
    progress,
    ...rest
  } = withValues(stored)
  const payload = await tryDecode(queue, stored.bytes)
  return { ...rest, payload, key, headers, lastError, dueAt, claimedAt, leaseExpiresAt, consumer, progress }
}

export async function toDeadLetter<T>(queue: OpenQueue<T>, stored: StoredDeadLetter): Promise<DeadLetter<T>> {
  const { key, headers = {}, ...rest } = withValues(stored)
  return { ...rest, payload: await tryDecode(queue, stored.bytes), key, headers }
}

/**
 * Decodes a payload for a listing, or resolves to `undefined` if the codec or the schema rejects it.
 *
 * If the codec is only temporarily unavailable, this function rejects. Otherwise a user's filter could mistake a
 * healthy message for a corrupt one, and purge it.
 */
export function tryDecode<T>(queue: OpenQueue<T>, bytes: Uint8Array): Promise<T | undefined> {
  return unlessRefused(() => decode(queue, bytes))
}
