/**
 * Keeps the parts of histories that watchers have read last. A stored part never changes, so no entry gets old.
 *
 * The cache keeps a part as JSON text. So it knows the size, and each watcher parses a copy of its own.
 */

const MAX_CHARACTERS = 8 * 1024 * 1024

export class PartCache {
  readonly #texts = new Map<string, string>()
  #characters = 0

  get(key: string): string | undefined {
    return this.#texts.get(key)
  }

  /** Drops the oldest parts if the cache is full. */
  add(key: string, text: string): void {
    if (this.#texts.has(key)) return
    this.#texts.set(key, text)
    this.#characters += key.length + text.length
    for (const [oldKey, oldText] of this.#texts) {
      if (this.#characters <= MAX_CHARACTERS) return
      this.#texts.delete(oldKey)
      this.#characters -= oldKey.length + oldText.length
    }
  }

  clear(): void {
    this.#texts.clear()
    this.#characters = 0
  }
}
