/**
 * The request that lists the messages of one key. `lua/store/key-listing.lua` is the other end.
 */
import type { KeyPage, PagedOfKey } from '../../../contract/driver/driver.ts'
import { pageIn, storedMessage } from './listings.ts'
import { list } from './requests.ts'
import { fieldsIn, numberIn, type Reply, textIn } from './wire.ts'

export function listOfKey(key: string, state: 'ready' | 'delayed', page: KeyPage) {
  function decode(reply: Reply): PagedOfKey | 'unindexed' | 'indexing' {
    const { state: ofIndex, total } = fieldsIn(reply)
    if (ofIndex !== undefined) return textIn(ofIndex) as 'unindexed' | 'indexing'
    const listed = pageIn(reply, (item) => storedMessage(item, state))
    return total === undefined ? listed : { ...listed, total: numberIn(total) }
  }
  return { ...list('list_of_key', page, state, { key, withTotal: page.withTotal }), decode, messages: page.limit }
}
