/**
 * Helpers for reading and changing messages one page at a time, so that no single request to the store gets too large.
 * The listings, the dashboard, workflows and `millrace copy` use them.
 */

import type { Page, Paged } from '../contract/driver/driver.ts'
import { LimitError } from '../contract/errors/errors.ts'
import { DEFAULT_SETTINGS, type SharedSettings } from '../contract/settings/settings.ts'

export const PAGE_SIZE = 100
/** The maximum total payload size of one page. A page with a single message may exceed it. */
export const PAGE_BYTES = 8 * 1_048_576

/** How many messages of the queue's maximum payload size fill `PAGE_BYTES`, rounded up. */
export function safePageSize(open: { readonly settings: SharedSettings | undefined }): number {
  return Math.ceil(PAGE_BYTES / (open.settings ?? DEFAULT_SETTINGS).limits.maxPayloadBytes)
}

/**
 * Yields the pages of a listing, up to `limit` items in total. It reads the next page only when the caller asks for it.
 */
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

/**
 * Calls `change` with all items. If it rejects with a `LimitError`, or with an error that `isTooMuch` matches, each
 * half is retried separately, down to single items.
 */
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
