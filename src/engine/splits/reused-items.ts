/**
 * Notices a split that fills one object again and again, as in `yield chunk; chunk.length = 0`. The parts in flight would lose their rows.
 *
 * From then on each part gets a copy. Other splits pay for no copies, and keep the identity of their items.
 */
import { hasSameFields, isPlain } from '../step/payloads/fields.ts'

/** Watches the items of one call of a split. */
export class ReusedItems {
  #last: unknown
  /** Only the first object is copied, and an object that has come twice. */
  #copyOfLast: unknown
  #hasSeenObject = false

  /** Returns true if the item is the one before it, and its content has changed. */
  isRefilled(item: unknown): boolean {
    if (typeof item !== 'object' || item === null) return false
    const isSame = hasSameMemory(item, this.#last)
    const before = isSame ? this.#copyOfLast : undefined
    this.#last = item
    this.#copyOfLast = isSame || !this.#hasSeenObject ? copyOf(item) : undefined
    this.#hasSeenObject = true
    return before !== undefined && !hasSameContent(before as object, item)
  }
}

/** Copies one level. An instance of a class cannot be copied, and stays as it is. */
export function copyOf(item: unknown): unknown {
  if (Array.isArray(item)) return item.slice()
  if (item instanceof Uint8Array) return Uint8Array.prototype.slice.call(item)
  return isPlain(item) ? Object.create(Object.getPrototypeOf(item), Object.getOwnPropertyDescriptors(item)) : item
}

function hasSameContent(one: object, other: object): boolean {
  if (one instanceof Uint8Array && other instanceof Uint8Array) return Buffer.compare(one, other) === 0
  return hasSameFields(one, other)
}

function hasSameMemory(one: object, other: unknown): boolean {
  if (!(one instanceof Uint8Array && other instanceof Uint8Array)) return one === other
  return one.buffer === other.buffer && one.byteOffset === other.byteOffset
}
