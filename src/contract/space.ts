/** How near a store is to the limit at which it refuses new messages. */
export interface StoreSpace {
  /** The limit, as a sentence names it: `'maxmemory'`, `'its disk'`. */
  readonly limit: string
  /** How to get more space, as the end of a sentence: `'raise maxmemory'`. */
  readonly remedy: string
  readonly maxBytes: number
  readonly freeBytes: number
  /** The size of the store's own data. On a disk, other files take space too. */
  readonly usedBytes: number
}
