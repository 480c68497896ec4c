import type { Page, Paged } from '../contract/driver/driver.ts'
import { LimitError } from '../contract/errors/errors.ts'
import { DEFAULT_SETTINGS, type SharedSettings } from '../contract/settings/settings.ts'

export const PAGE_SIZE = 100
/** The payloads of one page have this many bytes at most, unless a single one has more. */
export const PAGE_BYTES = 8 * 1_048_576

/** The number of messages that fit into a page, even with the largest payloads. */
export function safePageSize(open: { readonly settings: SharedSettings | undefined }): number {
  return Math.ceil(PAGE_BYTES / (open.settings ?? DEFAULT_SETTINGS).limits.maxPayloadBytes)
}

/** Reads a listing page by page. It reads the next page only when the caller wants it. */
export async function* pages<S>(
  read: (page: Page) => Promise<Paged<S>>,
  limit = Number.POSITIVE_INFINITY,
  pageSize = PAGE_SIZE,
): AsyncGenerator<readonly S[], undefined> {
  let left = limit
  let after: string | undefined
  while (left > 0) {
    const page = { limit: Math.min(pageSize, left), ...(after !== undefined && { after }) }
    const { items, next } = await read(page)
    yield items
    if (next === undefined) return
    left -= items.length
    after = next
  }
}

/** Changes a page. If the store refuses it as too large, or `isTooMuch` says so of an error, each half goes alone. */
export async function changeInHalves<Item>(
  items: readonly Item[],
  change: (items: readonly Item[]) => Promise<void>,
  isTooMuch: (error: unknown) => boolean = () => false,
): Promise<void> {
  try {
    await change(items)
  } catch (error) {
    if (items.length === 1 || !(error instanceof LimitError || isTooMuch(error))) throw error
    const half = Math.ceil(items.length / 2)
    await changeInHalves(items.slice(0, half), change, isTooMuch)
    await changeInHalves(items.slice(half), change, isTooMuch)
  }
}
