/**
 * The requests that list the messages of one key. `lua/store/key-listing.lua` is the other end.
 *
 * The index of delayed messages may come or go between two pages, and has another order than `list`, which the engine searches without it.
 * So a search stays a search. A listing that loses its index goes on as one, and skips the arrivals that it has passed.
 */
import type { KeyPage, Page, Paged, PagedOfKey, StoredMessage } from '../../../contract/driver/driver.ts'
import { pageIn, storedMessage } from './listings.ts'
import { memberOf } from './records.ts'
import { list } from './requests.ts'
import { bytesIn, type Fields, fieldsIn, numberIn, type Reply, textIn } from './wire.ts'

/** The last member from the index. Once the search has begun, the cursor of `list` comes before it. */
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
