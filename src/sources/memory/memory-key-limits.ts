import type { KeyLimits, KeyLimitsEntry } from '../../contract/driver/driver.ts'
import { SortedList } from '../backend/sorted-list.ts'
import type { KeyLimitStore } from '../lifecycle/key-limits.ts'

/** Stores the limits of individual keys for one `MemoryQueue`. */
export class MemoryKeyLimits implements KeyLimitStore {
  readonly #limits = new Map<string, KeyLimits>()
  readonly #keys = new SortedList(byBytes)

  read(key: string): KeyLimits | undefined {
    return this.#limits.get(key)
  }

  write(key: string, limits: KeyLimits | null): void {
    if (this.#limits.delete(key)) this.#keys.remove(key)
    if (!limits) return
    this.#limits.set(key, limits)
    this.#keys.insert(key)
  }

  list(after: string, limit: number): readonly KeyLimitsEntry[] {
    const keys = this.#keys.first(limit, (key) => byBytes(key, after) > 0)
    return keys.map((key) => ({ key, limits: this.read(key) as KeyLimits }))
  }
}

/**
 * Compares strings in UTF-8 byte order, which equals code point order. The `<` operator compares UTF-16 units, and
 * would put an emoji before U+FFFD.
 */
function byBytes(a: string, b: string): number {
  let index = 0
  while (index < a.length && a[index] === b[index]) index += 1
  return (a.codePointAt(index) ?? -1) - (b.codePointAt(index) ?? -1)
}
