/**
 * Enforces `maxBufferedBytes`, the total size of the bodies that all requests hold in memory. Clients control how fast
 * they send and read, so without this limit slow clients could exhaust the server's memory.
 */

/** Bodies up to this size are exempt from the budget, so that large pushes cannot block a worker's acks. */
export const SMALL_BYTES = 16_384

export class Budget {
  readonly maxBytes: number
  readonly #shares = new Map<object, number>()
  #used = 0

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  /**
   * Whether `holder` may hold `bytes`. If no other request holds any bytes, the answer is always `true`. Otherwise a
   * message that is larger than the whole budget could never be transferred.
   */
  hasRoom(holder: object, bytes: number): boolean {
    const others = this.#used - (this.#shares.get(holder) ?? 0)
    return bytes <= SMALL_BYTES || others === 0 || others + bytes <= this.maxBytes
  }

  /**
   * Reserves `bytes` for `holder`, replacing its earlier reservation. Returns `false`, and changes nothing, if the
   * budget is exhausted.
   */
  tryHold(holder: object, bytes: number): boolean {
    if (!this.hasRoom(holder, bytes)) return false
    this.free(holder)
    if (bytes <= SMALL_BYTES) return true
    this.#shares.set(holder, bytes)
    this.#used += bytes
    return true
  }

  free(holder: object): void {
    this.#used -= this.#shares.get(holder) ?? 0
    this.#shares.delete(holder)
  }
}
