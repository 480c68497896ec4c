/**
 * Encodes the requests and decodes the replies with which `RedisDriver` lists messages: those of a whole queue
 * (`list`), and those with one message key (`listOfKey`). `lua/store/key-listing.lua` is the server's side of
 * `listOfKey`.
 *
 * The delayed messages of one key come from an optional index. If the index is missing, the engine falls back to a
 * *search*: it pages through the whole queue with `list`, and filters by key. The two methods return messages in
 * different orders, and the index may appear or disappear between two pages. So two rules apply:
 *
 * - A listing that began as a search continues as a search.
 * - A listing that loses its index continues as a search, and skips the messages that it has already returned.
 */
import type { KeyPage, Page, Paged, PagedOfKey, StoredMessage } from '../../../contract/driver/driver.ts'
import { pageIn, storedMessage } from './listings.ts'
import { memberOf } from './records.ts'
import { list } from './requests.ts'
import { bytesIn, type Fields, fieldsIn, numberIn, type Reply, textIn } from './wire.ts'

/**
 * Parses the page cursor of a listing of one key's delayed messages, if that listing began in the per-key index.
 * `passed` is the last index entry that was returned. `searched` is set if the index has since been deleted: it is the
 * position in the scan of all delayed messages that replaces the index.
 */
const OF_INDEX = /^(?:after (?<searched>[\w-]+) )?0:(?<passed>.*)/s

export function isOfSearch(state: StoredMessage['state'], { after }: Page): boolean {
  return state === 'delayed' && after !== undefined && !after.startsWith('0:')
}

export function listMessages(state: StoredMessage['state'], { after = '', ...page }: Page) {
  const { searched = '', passed } = (state === 'delayed' && OF_INDEX.exec(after)?.groups) || {}
  const isNew = ({ id, record }: Fields): boolean =>
    passed === undefined || memberOf(bytesIn(id), bytesIn(record)).toString('latin1') > passed
  function decode(reply: Reply): Paged<StoredMessage> {
    const { items, next } = pageIn(reply, (item) => (isNew(item) ? storedMessage(item, state) : []))
    const cursor = next && passed !== undefined ? `after ${Buffer.from(next).toString('base64url')} 0:${passed}` : next
    return { items: items.flat(), ...(cursor !== undefined && { next: cursor }) }
  }
  const position = { ...page, after: passed === undefined ? after : Buffer.from(searched, 'base64url').toString() }
  const operation = list('list_messages', position, state, { withoutPayloads: page.withoutPayloads })
  return { ...operation, decode, messages: page.limit }
}

export function listOfKey(key: string, state: 'ready' | 'delayed', page: KeyPage) {
  function decode(reply: Reply): PagedOfKey | 'unindexed' | 'indexing' {
    const { state: ofIndex, total } = fieldsIn(reply)
    if (ofIndex !== undefined) return textIn(ofIndex) as 'unindexed' | 'indexing'
    const listed = pageIn(reply, (item) => storedMessage(item, state))
    return total === undefined ? listed : { ...listed, total: numberIn(total) }
  }
  return { ...list('list_of_key', page, state, { key, withTotal: page.withTotal }), decode, messages: page.limit }
}
