/**
 * After a batch has failed, `batch-search.ts` finds its bad messages by calling the function again for smaller groups.
 * This file chooses the size of the next group: a quarter of the call that failed, but no more than the usual distance
 * between two bad messages, because a larger group would probably fail too.
 *
 * In a batch of 1,000 rows, one bad row costs about 20 calls, ten bad rows cost 130, and 1,000 bad rows cost 1,005.
 */

/** A failed batch is subdivided at most this many times, so a good message is in at most six calls. */
const MAX_ROUNDS = 5

/**
 * Only this many of the latest bad messages influence the group size, so that the groups grow again soon after a burst
 * of failures.
 */
const LATEST = 4

export class GroupSize {
  /** Into how many groups a failed call is divided: four, or more if the batch has over 1,024 messages. */
  readonly #parts: number
  /** How many messages have succeeded before each of the latest bad messages, and after the last one. */
  #runs = [0]

  constructor(batchSize: number) {
    let parts = 4
    while (parts ** MAX_ROUNDS < batchSize) parts += 1
    this.#parts = parts
  }

  /** Returns the size of the next group to try, after a call with `failed` messages has failed. */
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
