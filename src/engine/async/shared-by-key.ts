/**
 * Shares one reference-counted object per key. The first `join` of a key opens the object, and the last `leave` closes
 * it. For example, all `queue.watch()` calls for one message id share one object that reads the status. Workflow
 * streams and the HTTP server use it too.
 */

interface Shared<T> {
  readonly value: T
  users: number
}

export class SharedByKey<T extends { close(): unknown }> {
  readonly open: (key: string) => T
  readonly #shared = new Map<string, Shared<T>>()

  constructor(open: (key: string) => T) {
    this.open = open
  }

  get isEmpty(): boolean {
    return this.#shared.size === 0
  }

  has(key: string): boolean {
    return this.#shared.has(key)
  }

  /**
   * Returns the key's object, and a `leave` function to call exactly once. The last `leave` closes the object, and
   * returns the result of `close()`.
   */
  join(key: string): { readonly value: T; leave(): unknown } {
    const shared = this.#shared.getOrInsertComputed(key, () => ({ value: this.open(key), users: 0 }))
    shared.users += 1
    const leave = (): unknown => {
      shared.users -= 1
      if (shared.users > 0) return undefined
      if (this.#shared.get(key) === shared) this.forget(key)
      return shared.value.close()
    }
    return { value: shared.value, leave }
  }

  /** Makes later `join` calls for this key open a new object. Current users keep the old object. */
  forget(key: string): void {
    this.#shared.delete(key)
  }
}
