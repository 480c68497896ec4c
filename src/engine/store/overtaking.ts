/**
 * Decides which calls may overtake the search for one key's messages.
 *
 * Say `purge({ key: 'a' })` searches a long queue for seconds. An enqueue for key `b` need not wait. A batch for `a` and `b` must wait, or
 * the purge would delete a part of it. From then on, later calls for `b` wait too, so that key `b` keeps its order.
 */

/** The messages that a call concerns. Those without a key count as one more key. */
export interface Subject {
  readonly key?: string | typeof ANY_KEY | undefined
  readonly id?: string | undefined
}

/** A call for this key waits for each search, but holds up no call for another key. */
export const ANY_KEY = Symbol('any key')

/** Lasts while a search waits or runs. */
export class Overtaking {
  readonly #heldKeys = new Set<Subject['key']>([ANY_KEY])
  readonly #heldIds = new Set<string | undefined>()
  #holdsAll = false
  hasPurge = false

  /** A call without `subjects` changes the whole queue. */
  allows(subjects: readonly Subject[] | undefined, waitsForPurge = false): boolean {
    if (!subjects || this.#holdsAll || (waitsForPurge && this.hasPurge)) return false
    return !subjects.some(({ key, id }) => this.#heldKeys.has(key) || this.#heldIds.has(id))
  }

  /** Notes a call that waits. */
  hold(subjects: readonly Subject[] | undefined): void {
    this.#holdsAll ||= !subjects
    for (const { key, id } of subjects ?? []) {
      this.#heldKeys.add(key)
      if (id !== undefined) this.#heldIds.add(id)
    }
  }
}
