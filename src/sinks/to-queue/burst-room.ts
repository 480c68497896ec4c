/**
 * Computes how many of the waiting parts (rows of a message that `flatMapPayload` has split) one request of `toQueue`
 * may store, given one limit of the target queue: `maxLength` or `maxBytes`. `BurstPacer` keeps one instance for each
 * limit.
 *
 * Other workers see the same free capacity at the same time. So a request uses only a share of that capacity, and
 * leaves a reserve for their requests.
 */

/**
 * The number of workers that are assumed to write to the target queue at once. Each uses only its share of the free
 * capacity, so that together they do not overflow it. A higher number would make the shares smaller, and need more
 * requests.
 */
const WRITERS = 8
/**
 * The target queue counts as nearly full if it has space for fewer messages than this. Each worker's share of that
 * space would be less than two messages.
 */
const NEARLY_FULL = 2 * WRITERS

/** Tracks the capacity under one limit. All amounts are in messages for `maxLength`, and in bytes for `maxBytes`. */
export class BurstRoom {
  #used = 0
  #free = 0
  /** The size of each part (such as a row) that is waiting to be stored. */
  #sizes: readonly number[] = []
  #sentParts = 0
  #sent = 0
  #largest = 0
  /**
   * The amount (messages or bytes) that this worker has stored in the target queue since that queue was last empty.
   * `undefined` if another producer or a consumer has changed the queue since.
   */
  #own: number | undefined
  /**
   * How full the target queue can be at the next read if no other producer writes. A higher value reveals another
   * producer.
   */
  #expected = Number.POSITIVE_INFINITY
  #hasMetWriter = false

  get usedPlaces(): number {
    return this.#used / this.#placeSize
  }

  get isFull(): boolean {
    return this.#countWithin(this.#free) === 0
  }

  /** How many parts (such as rows) the next request may store. 0 means that they should wait for more capacity. */
  get burstSize(): number {
    const isAlone = Boolean(this.#own)
    if (this.#countLeaving(NEARLY_FULL - 1) > 0)
      return Math.max(1, this.#countWithin(this.#free / (isAlone ? 2 : WRITERS)))
    // The queue is nearly full, so wait, unless all waiting parts fit beside the reserve for other workers. In that
    // case, waiting would gain nothing.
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

  /**
   * The mean size of a part (such as a row), which converts capacity into a number of parts. With the largest size
   * instead, one large row would make an empty queue look full.
   */
  get #placeSize(): number {
    return Math.max(1, (this.#sent + sumOf(this.#sizes)) / (this.#sentParts + this.#sizes.length))
  }

  /**
   * The capacity to reserve for other producers, each of which may be sending one row of the largest size. Until
   * another producer has been detected, the reserve is at most half of the limit.
   */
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
