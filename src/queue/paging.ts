import type { Page, Paged } from '../contract/driver.js'

export const PAGE_SIZE = 100

/** Reads a listing page by page. It reads the next page only when the caller wants it. */
export async function* pages<S>(
  read: (page: Page) => Promise<Paged<S>>,
  limit = Number.POSITIVE_INFINITY,
): AsyncGenerator<readonly S[], undefined> {
  let left = limit
  let after: string | undefined
  while (left > 0) {
    const page = { limit: Math.min(PAGE_SIZE, left), ...(after !== undefined && { after }) }
    const { items, next } = await read(page)
    yield items
    if (next === undefined) return
    left -= items.length
    after = next
  }
}
