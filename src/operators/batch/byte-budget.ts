/**
 * Bounds the bytes of the full batches that wait for a lane. By `size` alone, heavy payloads would fill a hundred batches for each lane.
 *
 * A batch that still fills does not count. Otherwise many keys would use up the budget, and no batch would get full.
 */

/** A smaller budget would save little memory, and cost a round trip for each batch. */
const MIN_BYTES = 8_000_000
const FIRST_GUESS_BYTES = 250_000
/** The weight of the latest member in the mean. */
const SMOOTHING = 1 / 8

export class ByteBudget {
  readonly batchBytes: number
  #meanBytes: number | undefined
  #fullBytes = 0
  #fullBatches = 0

  constructor(batchBytes: number) {
    this.batchBytes = batchBytes
  }

  /** How many more deliveries probably fit, while so many batches are wanted. */
  roomFor(batches: number): number {
    const freeBytes = Math.max(MIN_BYTES, batches * this.batchBytes) - this.#fullBytes
    const meanBytes = this.#meanBytes ?? Math.min(FIRST_GUESS_BYTES, this.batchBytes)
    return Math.max(Math.ceil(freeBytes / Math.max(1, meanBytes)), batches - this.#fullBatches)
  }

  onMember(bytes: number): void {
    const counted = this.#cap(bytes)
    this.#meanBytes = SMOOTHING * counted + (1 - SMOOTHING) * (this.#meanBytes ?? counted)
  }

  /** A batch of so many bytes has become full (1), or has left (-1). */
  countFull(bytes: number, change: 1 | -1): void {
    this.#fullBytes += change * this.#cap(bytes)
    this.#fullBatches += change
  }

  /** `bytesOf` may return `Infinity`, to give a payload a batch of its own. */
  #cap(bytes: number): number {
    return Math.min(bytes, Math.max(MIN_BYTES, this.batchBytes))
  }
}
