/** How near a store is to the limit at which it refuses new messages. */
export interface StoreSpace {
  /** The name of the limit, for use in a sentence: `'maxmemory'`, `'its disk'`. */
  readonly limit: string
  /** How to get more space, as the end of a sentence: `'raise maxmemory'`. */
  readonly remedy: string
  readonly maxBytes: number
  readonly freeBytes: number
  /** The size of the store's own data. On a disk, other files take space too. */
  readonly usedBytes: number
  /** Present if a crash of the server would lose messages. Says how to prevent that: `'Set appendonly yes.'` */
  readonly howToPersist?: string
  /** Present if a full server deletes outcomes and histories before their time. Says how to prevent that. */
  readonly howToStopEviction?: string
}
