/**
 * Lists the messages of one key, for `queue.peek({ key })` and `queue.peekPage({ key })`. It uses the store's per-key
 * index if there is one, and otherwise scans all messages in the requested state.
 */
import type { KeyPage, Page, Paged, PagedOfKey, StoredMessage } from '../contract/driver/driver.ts'
import type { WholeDriver } from '../contract/driver/whole-driver.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { PAGE_SIZE, pages } from './paging.ts'

type State = StoredMessage['state']
type Keyed = Pick<StoredMessage, 'key'>
type Read<M> = (page: Page) => Promise<Paged<M>>

/** Reads one page of a key's messages in a state. The result has a `total` only if `page.withTotal` is set. */
export async function pageOfKey<T>(queue: OpenQueue<T>, key: string, state: State, page: KeyPage): Promise<PagedOfKey> {
  // No store indexes claimed messages by key. Scanning them is cheap, because the workers' concurrency bounds their
  // number.
  while (state !== 'claimed') {
    const found = await queue.call((driver) => driver.listOfKey(key, state, page))
    if (typeof found === 'object') return found
    if (found !== 'indexing') break
  }
  return searchKey(queue, key, page, (driver, part) => driver.list(state, part))
}

/** Reads one page of a key's messages by scanning a list that has no per-key index. */
export async function searchKey<T, M extends Keyed>(
  queue: OpenQueue<T>,
  key: string,
  page: KeyPage,
  list: (driver: WholeDriver, page: Page) => Promise<Paged<M>>,
): Promise<Paged<M> & { readonly total?: number }> {
  const { withTotal, ...position } = page
  const read: Read<M> = async (part) => {
    // Yield between pages. The memory backend responds without yielding, so a long scan would block the event loop.
    if (part.after !== undefined) await queue.clock.yieldToEventLoop()
    return queue.call((driver) => list(driver, part))
  }
  const found = await search(read, key, position)
  if (!withTotal) return found
  if (page.after !== undefined) return { ...found, total: await count(read, key) }
  // This is the first page, so it has all of the key's messages up to the position `found.next`. Only the rest needs to
  // be counted.
  const later = found.next === undefined ? 0 : await count(read, key, found.next)
  return { ...found, total: found.items.length + later }
}

/**
 * Collects up to `limit` messages of the key. It scans on until it finds one more, so that the last page is returned
 * without a `next` cursor.
 */
async function search<M extends Keyed>(read: Read<M>, key: string, { limit, after }: Page): Promise<Paged<M>> {
  const items: M[] = []
  for (let page: Page = { limit: PAGE_SIZE, ...(after !== undefined && { after }) }; ;) {
    const { items: all, next } = await read(page)
    const own = all.filter((message) => message.key === key)
    const surplus = own[limit - items.length]
    if (surplus) {
      // This page has more of the key's messages than were asked for, and only the store can create a page cursor. To
      // get a cursor that points at the first extra message, read the page again, ending just before that message.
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
