/**
 * How many of the waiting parts one call of `toQueue` may store under one bound of its queue: `maxLength` or `maxBytes`.
 *
 * Other workers see the same free room at the same time. So a call takes only a share of that room, and leaves the last places free.
 */

/** This many workers can take their share at once. More would need more calls for the same parts. */
const WRITERS = 8
/** With fewer free places, a share has less than two parts. */
const NEARLY_FULL = 2 * WRITERS

/** Counts either messages or bytes. */
export class BurstRoom {
  #used = 0
  #free = 0
  /** The size of each part that waits. */
  #sizes: readonly number[] = []
  #sentParts = 0
  #sent = 0
  #largest = 0
  /** The amount that this writer has sent since the queue was empty. `undefined` if another writer or a worker has changed the queue. */
  #own: number | undefined
  /** Without another writer, the next read finds at most this amount. */
  #expected = Number.POSITIVE_INFINITY
  #hasMetWriter = false

  get usedPlaces(): number {
    return this.#used / this.#placeSize
  }

  get isFull(): boolean {
    return this.#countWithin(this.#free) === 0
  }

  /** 0 if the parts should wait for more room. */
  get burstSize(): number {
    const isAlone = Boolean(this.#own)
    if (this.#countLeaving(NEARLY_FULL - 1) > 0)
      return Math.max(1, this.#countWithin(this.#free / (isAlone ? 2 : WRITERS)))
    // If all parts fit, a wait would gain nothing.
    if (this.#countLeaving(isAlone ? 0 : WRITERS - 1) < this.#sizes.length) return 0
    return isAlone ? this.#sizes.length : 1
  }

  onRead(used: number, max: number, sizes: readonly number[]): void {
    this.#own = used === 0 || used === this.#own ? used : undefined
    this.#hasMetWriter ||= used > this.#expected
    this.#expected = Number.POSITIVE_INFINITY
    this.#used = used
    this.#free = max - used
    this.#sizes = sizes
    this.#largest = Math.max(this.#largest, ...sizes)
  }

  onSent(count: number): void {
    const amount = sumOf(this.#sizes.slice(0, count))
    this.#sentParts += count
    this.#sent += amount
    this.#expected = this.#used + amount
    if (this.#own !== undefined) this.#own += amount
  }

  /** The mean size of a part. With the largest size, one large row would make an empty queue look full. */
  get #placeSize(): number {
    return Math.max(1, (this.#sent + sumOf(this.#sizes)) / (this.#sentParts + this.#sizes.length))
  }

  /** Each other writer may be sending its largest part. While no such writer has shown, half the bound stays usable. */
  get #roomOfOthers(): number {
    if (this.#own !== undefined) return 0
    if (this.#hasMetWriter) return (WRITERS - 1) * Math.max(...this.#sizes)
    return Math.min((WRITERS - 1) * this.#largest, (this.#used + this.#free) / 2)
  }

  #countLeaving(places: number): number {
    return this.#countWithin(this.#free - Math.max(places * this.#placeSize, this.#roomOfOthers))
  }

  #countWithin(amount: number): number {
    let sum = 0
    for (const [count, size] of this.#sizes.entries()) {
      sum += size
      if (sum > amount) return count
    }
    return this.#sizes.length
  }
}

function sumOf(sizes: readonly number[]): number {
  return sizes.reduce((sum, size) => sum + size, 0)
}
