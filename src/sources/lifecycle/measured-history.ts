/**
 * A base class that keeps the history of finished messages within `history.maxBytes`. The memory and SQLite histories
 * extend it. Sizes are only measured if that setting is present.
 *
 * Measuring a large existing history at once would take too long, so the class stores the total size of only a range of
 * entries, from `first` to `last`:
 *
 *   oldest ········ first ━━━━━━━━━━━━ last ········ newest
 *      not counted yet      counted       added since, maybe by an older release
 *
 * The range starts at the newest entry, and each operation extends it by a bounded amount at either end. The range's
 * total never exceeds the size of the whole history, so no entry is deleted too early. If an older release deletes a
 * counted entry, the count restarts.
 */
import type { Stamp } from './history.ts'

/** The approximate storage overhead of one history entry, in addition to its contents. */
export const ENTRY_BYTES = 200

export interface CountedRange {
  readonly first: number
  readonly last: number
  /**
   * The `endedAt` of the history entry with the number `last`. Entry numbers restart when the history becomes empty, so
   * this time shows whether that number still refers to the same entry.
   */
  readonly lastEndedAt: number
  readonly bytes: number
}

export interface Measure {
  readonly bytes: number
  readonly endedAt: number
}

export abstract class MeasuredHistory {
  abstract readonly lastNumber: number
  abstract readonly oldest: Stamp | undefined
  protected abstract counted: CountedRange | undefined
  #isChecked = false

  /** Returns the content size and the end time of an existing entry. */
  protected abstract measure(number: number): Measure
  protected abstract removeOldest(): void

  deleteOldest(): void {
    const counted = this.#validRange()
    if (counted && counted.first === this.oldest?.number) {
      const { first, last, bytes } = counted
      this.counted = first < last ? { ...counted, first: first + 1, bytes: bytes - this.#bytesOf(first) } : undefined
    }
    this.removeOldest()
  }

  trimToBytes(maxBytes: number, limit: number): boolean {
    for (let left = limit; this.oldest; left -= 1) {
      const next = this.#nextMove(maxBytes, this.oldest.number)
      if (!next) break
      if (left <= 0) return true
      next()
    }
    return false
  }

  #nextMove(maxBytes: number, oldest: number): (() => void) | undefined {
    const { lastNumber } = this
    const counted = this.#validRange() ?? { first: lastNumber, last: lastNumber - 1, lastEndedAt: 0, bytes: 0 }
    if (counted.last < lastNumber) return () => this.#countNewer(counted)
    if (counted.bytes > maxBytes) return oldest < lastNumber ? () => this.deleteOldest() : undefined
    return counted.first > oldest ? () => this.#countOlder(counted) : undefined
  }

  #countNewer({ first, last, bytes }: CountedRange): void {
    const newer = this.measure(last + 1)
    this.counted = { first, last: last + 1, lastEndedAt: newer.endedAt, bytes: bytes + ENTRY_BYTES + newer.bytes }
  }

  #countOlder(counted: CountedRange): void {
    const first = counted.first - 1
    this.counted = { ...counted, first, bytes: counted.bytes + this.#bytesOf(first) }
  }

  #bytesOf(number: number): number {
    return ENTRY_BYTES + this.measure(number).bytes
  }

  #validRange(): CountedRange | undefined {
    const { counted, oldest, lastNumber } = this
    if (this.#isChecked) return counted
    this.#isChecked = true
    const isThere = counted && oldest && counted.first >= oldest.number && counted.last <= lastNumber
    if (!isThere || this.measure(counted.last).endedAt !== counted.lastEndedAt) this.counted = undefined
    return this.counted
  }
}
