/**
 * Lists the messages of one key: from an index of the store, or else by a search of the whole state.
 */
import type { KeyPage, Page, Paged, PagedOfKey, StoredMessage } from '../contract/driver/driver.ts'
import type { WholeDriver } from '../contract/driver/whole-driver.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { PAGE_SIZE, pages } from './paging.ts'

type State = StoredMessage['state']
type Keyed = Pick<StoredMessage, 'key'>
type Read<M> = (page: Page) => Promise<Paged<M>>

/** Reads one page. It has a `total` only with `withTotal`. */
export async function pageOfKey<T>(queue: OpenQueue<T>, key: string, state: State, page: KeyPage): Promise<PagedOfKey> {
  // No store has an index of claims, but there are only as many as the workers have lanes.
  while (state !== 'claimed') {
    const found = await queue.call((driver) => driver.listOfKey(key, state, page))
    if (typeof found === 'object') return found
    if (found !== 'indexing') break
  }
  return searchKey(queue, key, page, (driver, part) => driver.list(state, part))
}

/** Reads one page of a list that has no index of keys. */
export async function searchKey<T, M extends Keyed>(
  queue: OpenQueue<T>,
  key: string,
  page: KeyPage,
  list: (driver: WholeDriver, page: Page) => Promise<Paged<M>>,
): Promise<Paged<M> & { readonly total?: number }> {
  const { withTotal, ...position } = page
  const read: Read<M> = async (part) => {
    // The memory backend answers without a turn of the event loop.
    if (part.after !== undefined) await queue.clock.yieldToEventLoop()
    return queue.call((driver) => list(driver, part))
  }
  const found = await search(read, key, position)
  if (!withTotal) return found
  if (page.after !== undefined) return { ...found, total: await count(read, key) }
  // The search for a first page has counted up to its cursor.
  const later = found.next === undefined ? 0 : await count(read, key, found.next)
  return { ...found, total: found.items.length + later }
}

/** Reads on until it meets a message that the page has no room for. So the last page has no cursor. */
async function search<M extends Keyed>(read: Read<M>, key: string, { limit, after }: Page): Promise<Paged<M>> {
  const items: M[] = []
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

async function count(read: Read<Keyed>, key: string, after?: string): Promise<number> {
  const readRest: Read<Keyed> = (page) =>
    read({ ...(after !== undefined && { after }), ...page, withoutPayloads: true })
  let total = 0
  for await (const page of pages(readRest)) total += page.filter((message) => message.key === key).length
  return total
}
