/** A set is made anew after so many additions, or after as many as it has members. */
const MIN_ADDITIONS = 1_000

/**
 * A `Set` for objects that come and go quickly, such as claims.
 *
 * Once V8 has moved the table of a `Set` to the old generation, it makes all later tables there. A discarded table keeps its members
 * alive until the next full collection, which halves the rate of a worker. So this class makes its `Set` anew from time to time.
 */
export class YoungSet<T> implements Iterable<T> {
  #members = new Set<T>()
  #additions = 0

  get size(): number {
    return this.#members.size
  }

  /** Do not call this while a loop iterates the set. */
  add(member: T): void {
    this.#additions += 1
    if (this.#additions > Math.max(MIN_ADDITIONS, this.size)) {
      this.#members = new Set(this.#members)
      this.#additions = 0
    }
    this.#members.add(member)
  }

  has(member: T): boolean {
    return this.#members.has(member)
  }

  delete(member: T): boolean {
    return this.#members.delete(member)
  }

  [Symbol.iterator](): Iterator<T> {
    return this.#members.values()
  }
}
