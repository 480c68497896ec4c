/**
 * Says how many members of a failed call run together next: a quarter of them, but no more than usually lie between two bad members.
 * A larger group would most likely fail too. Of 1,000 rows, one bad row costs about 20 calls, ten cost 130, and all cost 1,005.
 */

/** How often a failed batch is divided at most. So a good member runs six times at most. */
const MAX_ROUNDS = 5

/** Only the latest bad members count, so that the groups soon grow again after a burst. */
const LATEST = 4

export class GroupSize {
  /** Four, unless the batch has more than 1,024 members. */
  readonly #parts: number
  /** How many members have succeeded before each of the latest bad members, and after the last. */
  #runs = [0]

  constructor(batchSize: number) {
    let parts = 4
    while (parts ** MAX_ROUNDS < batchSize) parts += 1
    this.#parts = parts
  }

  /** The size of the next group, after a call with so many members has failed. */
  after(failed: number): number {
    const bad = this.#runs.length - 1
    const good = this.#runs.reduce((sum, run) => sum + run)
    return Math.min(Math.ceil(failed / this.#parts), bad > 0 ? Math.floor(good / bad) + 1 : failed)
  }

  onGoodMembers(count: number): void {
    this.#runs.push((this.#runs.pop() ?? 0) + count)
  }

  onBadMember(): void {
    this.#runs = [...this.#runs.slice(-LATEST), 0]
  }
}
