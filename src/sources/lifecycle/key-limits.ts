/**
 * The storage interface for the limits of individual message keys, such as a higher `concurrency` for one tenant, and
 * helpers that list those limits. Each backend implements `KeyLimitStore`, and `key-queues.ts` enforces the limits.
 *
 * The limits are stored separately from the key's scheduling state (`KeyQueue`), because that state is deleted whenever
 * the key is idle.
 */
import type { KeyLimits, KeyLimitsEntry, Page, Paged } from '../../contract/driver/driver.ts'

export interface KeyLimitStore {
  /**
   * Returns the limits that `setKeyLimits` has stored for a key. In a queue with `perKey.concurrency` or a per-key
   * `rate`, the method is called for most changes to the state of a key. So if no key has its own limits, it must cost
   * next to nothing.
   */
  read(key: string): KeyLimits | undefined
  /** Stores the limits of a key, or deletes them if the value is `null`. */
  write(key: string, limits: KeyLimits | null): void
  /**
   * Lists up to `limit` keys that sort after `after`, by their UTF-8 bytes. Absent if the driver implements the listing
   * itself.
   */
  list?(after: string, limit: number): readonly KeyLimitsEntry[]
}

export function listKeyLimits(store: KeyLimitStore | undefined, { after = '', limit }: Page): Paged<KeyLimitsEntry> {
  return pageOfKeyLimits(store?.list?.(after, limit + 1) ?? [], limit)
}

/** Builds a page from `found`, which must have `limit + 1` entries if another page follows. */
export function pageOfKeyLimits(found: readonly KeyLimitsEntry[], limit: number): Paged<KeyLimitsEntry> {
  const last = found.length > limit && found[limit - 1]
  return { items: found.slice(0, limit), ...(last && { next: last.key }) }
}
