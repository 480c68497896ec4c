/**
 * The result of `Backend.space()`: how close a store is to the size limit at which it refuses new messages. The
 * diagnosis uses it to warn before the store is full.
 */
export interface StoreSpace {
  /** The name of the limit, for use in a sentence: `'maxmemory'`, `'its disk'`. */
  readonly limit: string
  /** How to get more space, as the end of a sentence: `'raise maxmemory'`. */
  readonly remedy: string
  readonly maxBytes: number
  readonly freeBytes: number
  /**
   * The size of the store's own data. It can be less than `maxBytes - freeBytes`, because other files may share the
   * disk.
   */
  readonly usedBytes: number
  /** Present if a crash of the server would lose messages. Says how to prevent that: `'Set appendonly yes.'` */
  readonly howToPersist?: string
  /**
   * Present if a full server would evict outcomes and histories early. It is a sentence that says how to prevent that.
   */
  readonly howToStopEviction?: string
}
