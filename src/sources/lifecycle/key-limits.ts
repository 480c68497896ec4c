/**
 * Stores the limits of single keys. `holdOnKeyQueue` applies them.
 *
 * The limits lie outside the key queue, because each release deletes a key queue when its key is idle.
 */
import type { KeyLimits, KeyLimitsEntry, Page, Paged } from '../../contract/driver/driver.ts'

export interface KeyLimitStore {
  /** Each change of a key queue calls this method. So the call must cost nothing in a queue in which no key has limits. */
  read(key: string): KeyLimits | undefined
  /** `null` deletes the limits. */
  write(key: string, limits: KeyLimits | null): void
  /** The first keys that follow `after`, in the order of their UTF-8 bytes. Absent if the driver lists them by itself. */
  list?(after: string, limit: number): readonly KeyLimitsEntry[]
}

export function listKeyLimits(store: KeyLimitStore | undefined, { after = '', limit }: Page): Paged<KeyLimitsEntry> {
  return pageOfKeyLimits(store?.list?.(after, limit + 1) ?? [], limit)
}

/** `found` has one entry more than `limit` if another page follows. */
export function pageOfKeyLimits(found: readonly KeyLimitsEntry[], limit: number): Paged<KeyLimitsEntry> {
  const last = found.length > limit && found[limit - 1]
  return { items: found.slice(0, limit), ...(last && { next: last.key }) }
}
