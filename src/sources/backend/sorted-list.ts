/**
 * A sorted in-memory list, for indexes that mostly append at the end and remove from the front. The memory backend
 * keeps its messages in such lists, and the PostgreSQL backend uses one for the messages that it has loaded.
 */

/** Negative if `a` comes before `b`. No two items of one list are equal. */
export type Compare<T> = (a: T, b: T) => number

const CAPACITY = 256

/**
 * A sorted list that is fast at both ends.
 *
 * Appending the largest item and removing the first item need no search. Any other change costs a binary search and a
 * short array move, however long the list is, because the items are stored in sorted chunks of limited size.
 */
export class SortedList<T> {
  readonly compare: Compare<T>
  /** The sorted chunks. No chunk is empty, except the single chunk of an empty list. */
  readonly #chunks: T[][] = [[]]
  /**
   * The number of removed items at the start of the first chunk. Counting them avoids `shift()`, which would move the
   * whole chunk each time.
   */
  #vacant = 0
  #size = 0

  constructor(compare: Compare<T>) {
    this.compare = compare
  }

  get size(): number {
    return this.#size
  }

  get head(): T | undefined {
    return this.#chunks[0]?.[this.#vacant]
  }

  get last(): T | undefined {
    return this.#chunks.at(-1)?.at(-1)
  }

  insert(item: T): void {
    const { last } = this
    const isLast = last === undefined || this.compare(item, last) > 0
    const index = isLast ? this.#chunks.length - 1 : this.#chunkOf(item)
    const chunk = this.#chunks[index] as T[]
    if (isLast) chunk.push(item)
    else chunk.splice(this.#indexIn(chunk, item), 0, item)
    this.#size += 1
    if (chunk.length <= CAPACITY) return
    if (index === 0 && this.#vacant > 0) this.#compact()
    else this.#chunks.splice(index + 1, 0, chunk.splice(isLast ? CAPACITY : CAPACITY / 2))
  }

  /** Removes an item that is in the list. */
  remove(item: T): void {
    this.#size -= 1
    if (item === this.head) return this.#removeHead()
    const index = this.#chunkOf(item)
    const chunk = this.#chunks[index] as T[]
    chunk.splice(this.#indexIn(chunk, item), 1)
    if (chunk.length === 0) this.#chunks.splice(index, 1)
  }

  /**
   * Returns the first `limit` items, starting at the first item for which `isBehind` is true. `isBehind` must also be
   * true for all later items.
   */
  first(limit: number, isBehind?: (item: T) => boolean): T[] {
    const front = this.#chunks[0] as T[]
    if (!isBehind && this.#vacant + limit <= front.length) return front.slice(this.#vacant, this.#vacant + limit)
    this.#compact()
    const found: T[] = []
    for (const chunk of this.#chunks) {
      if (chunk.length === 0 || isBehind?.(chunk.at(-1) as T) === false) continue
      for (const item of chunk) {
        if (found.length >= limit) return found
        if (found.length > 0 || !isBehind || isBehind(item)) found.push(item)
      }
    }
    return found
  }

  /** The first item that does not come before `bound`, which need not be in the list. */
  firstAfter(bound: T): T | undefined {
    const chunk = this.#size > 0 ? this.#chunks[this.#chunkOf(bound)] : undefined
    return chunk?.[this.#indexIn(chunk, bound)]
  }

  find(isWanted: (item: T) => boolean): T | undefined {
    this.#compact()
    for (const chunk of this.#chunks) for (const item of chunk) if (isWanted(item)) return item
    return undefined
  }

  /**
   * Returns the last `limit` items for which `isBefore` is true, in reverse order. `isBefore` must be true for a prefix
   * of the list only.
   */
  fromEnd(limit: number, isBefore: (item: T) => boolean): T[] {
    this.#compact()
    const found: T[] = []
    const chunks = countLeading(this.#chunks, ([first]) => first !== undefined && isBefore(first))
    for (let index = chunks - 1; index >= 0 && found.length < limit; index -= 1)
      found.push(...(this.#chunks[index] as T[]).filter(isBefore).reverse())
    return found.slice(0, limit)
  }

  /** Returns the index of an item that is in the list. */
  countBefore(item: T): number {
    const index = this.#chunkOf(item)
    const before = this.#chunks.slice(0, index).reduce((sum, { length }) => sum + length, 0)
    return before + this.#indexIn(this.#chunks[index] as T[], item)
  }

  #removeHead(): void {
    const front: (T | undefined)[] = this.#chunks[0] as T[]
    front[this.#vacant] = undefined
    this.#vacant += 1
    if (this.#vacant < front.length || this.#size === 0) return
    this.#chunks.shift()
    this.#vacant = 0
  }

  /** Removes the vacant slots from the start of the first chunk. */
  #compact(): void {
    if (this.#vacant > 0) this.#chunks[0]?.splice(0, this.#vacant)
    this.#vacant = 0
  }

  /**
   * Returns the index of the chunk in which `item` belongs, or the number of chunks if `item` comes after all items. It
   * also compacts the first chunk, so that the caller can run a binary search on the result.
   */
  #chunkOf(item: T): number {
    this.#compact()
    return countLeading(this.#chunks, (chunk) => this.compare(chunk.at(-1) as T, item) < 0)
  }

  #indexIn(chunk: readonly T[], item: T): number {
    return countLeading(chunk, (other) => this.compare(other, item) < 0)
  }
}

/**
 * Counts the items for which `isBefore` is true, using a binary search. Those items must be at the start of the array.
 */
function countLeading<T>(items: readonly T[], isBefore: (item: T) => boolean): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isBefore(items[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
