/**
 * A size-limited cache of the run history that `workflow.watch()` has read most recently. A history is stored in
 * *parts*: messages that each hold some events. A stored part never changes, so the cache needs no invalidation. All
 * watchers of one `Workflow` object share the cache.
 *
 * Parts are cached as JSON text, which makes their size known, and lets each watcher parse its own copy.
 */

const MAX_CHARACTERS = 8 * 1024 * 1024

export class PartCache {
  readonly #texts = new Map<string, string>()
  #characters = 0

  get(key: string): string | undefined {
    return this.#texts.get(key)
  }

  /** Caches the text of one stored history message, and evicts the oldest entries if the cache is full. */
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
