/**
 * A set of weak references that, unlike `WeakSet`, can be iterated. It lets a backend or a topic list its open queues
 * without keeping them from being garbage-collected.
 */
export class WeakList<T extends object> implements Iterable<T> {
  readonly #references = new Set<WeakRef<T>>()
  readonly #registry = new FinalizationRegistry<WeakRef<T>>((reference) => this.#references.delete(reference))

  add(member: T): this {
    const reference = new WeakRef(member)
    this.#references.add(reference)
    this.#registry.register(member, reference)
    return this
  }

  *[Symbol.iterator](): Generator<T> {
    for (const reference of this.#references) {
      const member = reference.deref()
      if (member) yield member
    }
  }
}
