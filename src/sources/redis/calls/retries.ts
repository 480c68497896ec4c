/**
 * Encodes the requests and decodes the replies for `queue.retries` on Redis: listing and counting the messages that
 * wait for a retry, and making them ready or dead-lettering them in bulk. `RedisDriver` uses it, and
 * `lua/lifecycle/retries.lua` is the server's side.
 */
import type {
  Paged,
  RetryCount,
  RetryEnd,
  RetryPage,
  SeenRetry,
  StoredMessage,
} from '../../../contract/driver/driver.ts'
import type { ScriptOperation } from './batcher.ts'
import { pageIn, storedMessage } from './listings.ts'
import { generalOperation, list } from './requests.ts'
import { fieldIn, fieldsIn, numberIn, type Reply } from './wire.ts'

/**
 * While the index of retries is incomplete, a listing scans all messages instead. This parses the page cursor of such a
 * scan: `<start time of the scan>/<position>`.
 */
const SEARCH_CURSOR = /^(\d+)\/(.*)$/s

export function listRetries(page: RetryPage): ScriptOperation<Paged<StoredMessage>> {
  const { state, after = '', limit, isSample, withoutPayloads } = page
  const [, since, position = after] = SEARCH_CURSOR.exec(after) ?? []
  const decode = (reply: Reply): Paged<StoredMessage> => {
    const found = pageIn(reply, (item) => ({ ...storedMessage(item, state), dueAt: numberIn(item['dueAt']) }))
    const { since } = fieldsIn(reply)
    return since && found.next ? { ...found, next: `${numberIn(since)}/${found.next}` } : found
  }
  const more = { since: since && Number(since), isSample, withoutPayloads }
  return { ...list('list_retries', { after: position, limit }, state, more), decode, messages: limit }
}

export function countRetries(): ScriptOperation<RetryCount> {
  const decode = (reply: Reply): RetryCount => {
    const { count, isPartial } = fieldsIn(reply)
    return { count: numberIn(count), isPartial: isPartial === 1 }
  }
  return { ...generalOperation('count_retries', {}), decode }
}

export function endRetries(seen: readonly SeenRetry[], ending: RetryEnd): ScriptOperation<number> {
  const decode = (reply: Reply): number => numberIn(fieldIn(reply, 'count'))
  return { ...generalOperation('end_retries', { seen, ending }), decode, messages: seen.length }
}
