/**
 * Lets the users of one key share an object. The first user opens the object, and the last one closes it.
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

  /** Call `leave` once. For the last user it returns the result of `close`. */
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

  /** Later users of the key get a new object. The present users keep theirs. */
  forget(key: string): void {
    this.#shared.delete(key)
  }
}
