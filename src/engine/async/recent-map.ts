/**
 * A `Map` with a bounded size, for what a worker remembers about individual messages or keys. The worker cannot always
 * delete such an entry, because another worker may be the one that finishes the message. A plain `Map` would therefore
 * grow for ever.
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
