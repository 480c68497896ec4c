/**
 * Detects that the user's generator in `flatMapPayload` or `mapParts` reuses one object for several items, as in
 * `yield chunk; chunk.length = 0`. An earlier chunk that is still being processed would lose its rows.
 *
 * Once that is detected, `split.ts` restarts the message, and copies each item of that generator from then on. The
 * items of other generators are not copied, so they cost nothing extra, and keep their identity.
 */
import { hasSameFields, isPlain } from '../step/payloads/fields.ts'

/**
 * Watches the items that the user's generator yields for one message, to detect an object that is reused with new
 * content.
 */
export class ReusedItems {
  #last: unknown
  /**
   * A shallow copy of the last item, to compare with if the same object is yielded again. To save work, only the first
   * object is copied, and any object that is yielded twice in a row.
   */
  #copyOfLast: unknown
  #hasSeenObject = false

  /** Returns `true` if the item is the same object as the previous item, but with different content. */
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
