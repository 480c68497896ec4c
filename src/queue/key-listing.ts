/**
 * Lists the messages of one key: from an index of the store, or else by a search of the whole state.
 */
import type { KeyPage, Page, Paged, PagedOfKey, StoredMessage } from '../contract/driver/driver.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { PAGE_SIZE, pages } from './paging.ts'

type State = StoredMessage['state']

/** Reads one page. It has a `total` only with `withTotal`. */
export async function pageOfKey<T>(queue: OpenQueue<T>, key: string, state: State, page: KeyPage): Promise<PagedOfKey> {
  const { withTotal, ...position } = page
  // No store has an index of claims, but there are only as many as the workers have lanes.
  while (state !== 'claimed') {
    const found = await queue.call((driver) => driver.listOfKey(key, state, page))
    if (typeof found === 'object') return found
    if (found !== 'indexing') break
  }
  const read = async (part: Page): Promise<Paged<StoredMessage>> => {
    // The memory backend answers without a turn of the event loop.
    if (part.after !== undefined) await queue.clock.yieldToEventLoop()
    return queue.call((driver) => driver.list(state, part))
  }
  const found = await search(read, key, position)
  if (!withTotal) return found
  if (page.after !== undefined) return { ...found, total: await count(read, key) }
  // The search for a first page has counted up to its cursor.
  const later = found.next === undefined ? 0 : await count(read, key, found.next)
  return { ...found, total: found.items.length + later }
}

type Read = (page: Page) => Promise<Paged<StoredMessage>>

/** Reads on until it meets a message that the page has no room for. So the last page has no cursor. */
async function search(read: Read, key: string, { limit, after }: Page): Promise<Paged<StoredMessage>> {
  const items: StoredMessage[] = []
  for (let page: Page = { limit: PAGE_SIZE, ...(after !== undefined && { after }) }; ;) {
    const { items: all, next } = await read(page)
    const own = all.filter((message) => message.key === key)
    const surplus = own[limit - items.length]
    if (surplus) {
      // Only the store can name a position, so this reads the page again, up to the first message too many.
      page = { ...page, limit: all.indexOf(surplus) }
      if (page.limit === 0) return { items, next: page.after as string }
      continue
    }
    items.push(...own)
    if (next === undefined) return { items }
    page = { limit: PAGE_SIZE, after: next }
  }
}

async function count(read: Read, key: string, after?: string): Promise<number> {
  const readRest: Read = (page) => read({ ...(after !== undefined && { after }), ...page, withoutPayloads: true })
  let total = 0
  for await (const page of pages(readRest)) total += page.filter((message) => message.key === key).length
  return total
}
