/**
 * The inner `Set` is recreated after this many additions. A `Set` with more members than this is recreated only after
 * as many additions as it has members.
 */
const MIN_ADDITIONS = 1_000

/**
 * A `Set` for short-lived objects, such as claims, that avoids a garbage collection problem.
 *
 * Once V8 has promoted the hash table of a `Set` to the old generation, it allocates all later tables of that `Set`
 * there. A discarded table then keeps its members alive until the next full GC, which halves a worker's throughput. So
 * this class regularly replaces its inner `Set` with a new one.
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
