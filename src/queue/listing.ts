import { isCodecOutage } from '../contract/codec-calls.js'
import type { Explanation, StoredMessage } from '../contract/driver.js'
import type { QueuedMessage } from '../contract/queue.js'
import { decode } from '../engine/store/messages.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { withValues } from '../engine/store/stored-result.js'
import { pages } from './paging.js'

/** Lists messages without claiming them, one state after the other. */
export async function* listing<T>(
  queue: OpenQueue<T>,
  states: readonly StoredMessage['state'][],
  limit = Number.POSITIVE_INFINITY,
): AsyncGenerator<QueuedMessage<T>, undefined> {
  let left = limit
  for (const state of states) {
    for await (const page of pages((page) => queue.call((driver) => driver.list(state, page)), left)) {
      left -= page.length
      for (const stored of page) yield await toQueuedMessage(queue, stored)
    }
  }
}

/** Reads where a message is, and why. */
export async function explain<T>(queue: OpenQueue<T>, id: string): Promise<Explanation> {
  return withValues(await queue.call((driver) => driver.explain(id)))
}

async function toQueuedMessage<T>(queue: OpenQueue<T>, stored: StoredMessage): Promise<QueuedMessage<T>> {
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

/** Decodes a payload for a listing. Returns `undefined` if it does not decode. */
export async function tryDecode<T>(queue: OpenQueue<T>, bytes: Uint8Array): Promise<T | undefined> {
  try {
    return await decode(queue, bytes)
  } catch (error) {
    // Otherwise a filter could take a healthy message for a broken one, and purge it.
    if (isCodecOutage(error)) throw error
    // The listing shows the bytes.
    return undefined
  }
}
