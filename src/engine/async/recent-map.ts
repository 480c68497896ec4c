/**
 * A map for facts about keys or messages that another worker may finish, so that nothing else would remove their entries.
 */

const MAX_ENTRIES = 10_000

/** Forgets the entry that was set longest ago, if there are too many. */
export class RecentMap<K, V> extends Map<K, V> {
  override set(key: K, value: V): this {
    this.delete(key)
    if (this.size === MAX_ENTRIES) this.delete(this.keys().next().value as K)
    return super.set(key, value)
  }
}
