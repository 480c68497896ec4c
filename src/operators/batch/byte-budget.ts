/**
 * Limits the memory that `batch` uses when it has the `bytes` option. `batches.ts` asks it how many more deliveries to
 * request. Without it, the operator would request `size` deliveries for each concurrency slot, and large payloads could
 * fill a hundred batches per slot.
 *
 * Only full batches count towards the budget. If partial batches counted too, many keys together would use up the
 * budget, and no batch would become full.
 */

/**
 * The minimum number of payload bytes that `batch` may buffer. A smaller budget would save little memory, and cost a
 * round trip to the store for each batch.
 */
const MIN_BYTES = 8_000_000
const FIRST_GUESS_BYTES = 250_000
/** The weight of the newest payload in the moving average of payload sizes. */
const SMOOTHING = 1 / 8

export class ByteBudget {
  readonly batchBytes: number
  #meanBytes: number | undefined
  #fullBytes = 0
  #fullBatches = 0

  constructor(batchBytes: number) {
    this.batchBytes = batchBytes
  }

  /** Estimates how many more deliveries fit into the budget, given the number of batches that the next step wants. */
  roomFor(batches: number): number {
    const freeBytes = Math.max(MIN_BYTES, batches * this.batchBytes) - this.#fullBytes
    const meanBytes = this.#meanBytes ?? Math.min(FIRST_GUESS_BYTES, this.batchBytes)
    return Math.max(Math.ceil(freeBytes / Math.max(1, meanBytes)), batches - this.#fullBatches)
  }

  onMember(bytes: number): void {
    const counted = this.#cap(bytes)
    this.#meanBytes = SMOOTHING * counted + (1 - SMOOTHING) * (this.#meanBytes ?? counted)
  }

  /** Updates the totals when a batch becomes full (`change` is 1), or when a full batch is removed (`change` is -1). */
  countFull(bytes: number, change: 1 | -1): void {
    this.#fullBytes += change * this.#cap(bytes)
    this.#fullBatches += change
  }

  /**
   * Caps a size, so that sums stay finite. The user's `bytesOf` may return `Infinity` to give a payload a batch to
   * itself.
   */
  #cap(bytes: number): number {
    return Math.min(bytes, Math.max(MIN_BYTES, this.batchBytes))
  }
}
