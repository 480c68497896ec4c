import { type Compare, SortedList } from '../../backend/sorted-list.ts'

export interface Order<T> {
  readonly compare: Compare<T>
  /** Whether an item belongs to the list. */
  includes(item: T): boolean
}

/** If operations use up the loaded items of a list, the next load reads this many times as many. */
export const GROWTH = 8

/**
 * The first items of a long sorted list in the database, such as the ready messages. It keeps them in order while
 * in-memory operations add and remove items. `ExactSet` uses one window for each list of messages or keys.
 *
 * The window ends at the position of the last loaded item. An item that moves past that end leaves the window, because
 * items that are not loaded may come before it.
 */
export class Window<T extends object> {
  readonly order: Order<T>
  readonly readMore: (limit: number) => void
  /** The last loaded item, or `undefined` if the window holds the whole list. */
  readonly end: T | undefined
  readonly #items: SortedList<T>
  readonly #members = new Set<T>()
  readonly #read: number

  /**
   * `readMore` is called if an operation needs items past the end. It gets the number of items that the next load
   * should read.
   */
  constructor(order: Order<T>, items: readonly T[], end: T | undefined, readMore: (limit: number) => void) {
    this.order = order
    this.readMore = readMore
    this.#items = new SortedList(order.compare)
    this.#read = items.length
    for (const item of items) this.add(item)
    this.end = end
  }

  get head(): T | undefined {
    return this.#items.head
  }

  first(limit: number): T[] {
    if (this.end && this.#items.size < limit) this.readMore(GROWTH * Math.max(0, this.#read - this.#items.size) + limit)
    return this.#items.first(limit)
  }

  find(isWanted: (item: T) => boolean): T | undefined {
    const found = this.#items.find(isWanted)
    if (!found && this.end) this.readMore(GROWTH * this.#read)
    return found
  }

  add(item: T): void {
    if (!this.order.includes(item) || (this.end && this.order.compare(item, this.end) > 0)) return
    this.#members.add(item)
    this.#items.insert(item)
  }

  remove(item: T): void {
    if (this.#members.delete(item)) this.#items.remove(item)
  }
}
