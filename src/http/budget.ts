/**
 * Bounds the bytes that all requests hold together. Clients decide how fast they send and read, so each could hold its bytes for long.
 */

/** Smaller bodies always pass. Otherwise large pushes could keep a worker from its acks. */
export const SMALL_BYTES = 16_384

export class Budget {
  readonly maxBytes: number
  readonly #shares = new Map<object, number>()
  #used = 0

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  /** A holder that is alone always has room. Otherwise a message larger than the budget could never pass. */
  hasRoom(holder: object, bytes: number): boolean {
    const others = this.#used - (this.#shares.get(holder) ?? 0)
    return bytes <= SMALL_BYTES || others === 0 || others + bytes <= this.maxBytes
  }

  /** Sets the share of a holder. Returns false, and changes nothing, if there is no room. */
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
