/**
 * A `Map` with a bounded size, for state about keys or messages. Another worker may finish those messages, in which
 * case this process never deletes their entries, and a plain `Map` would grow for ever.
 */

const MAX_ENTRIES = 10_000

/** A `Map` that evicts the least recently set entry when it would exceed `MAX_ENTRIES`. */
export class RecentMap<K, V> extends Map<K, V> {
  override set(key: K, value: V): this {
    this.delete(key)
    if (this.size === MAX_ENTRIES) this.delete(this.keys().next().value as K)
    return super.set(key, value)
  }
}
