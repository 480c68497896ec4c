/**
 * Decides which later calls on a `Queue` object may start while a slow *search* is running. A search is a call that
 * scans the queue for one key's messages. `call-order.ts`, which otherwise keeps all calls in order, uses this class.
 *
 * For example, `purge({ key: 'a' })` scans a long queue for seconds. An enqueue for key `b` need not wait. A batch for
 * `a` and `b` must wait, or the purge could delete some of its messages. From then on, later calls for `b` wait too, so
 * that key `b` keeps its order.
 */

/** The key and the id that a call affects. All messages without a key are treated as one key. */
export interface Subject {
  readonly key?: string | typeof ANY_KEY | undefined
  readonly id?: string | undefined
}

/**
 * A placeholder key for calls, such as reads, that must wait for every running scan of a key's messages. Unlike a call
 * on the whole queue, such a call does not make later calls for a specific key wait.
 */
export const ANY_KEY = Symbol('any key')

/**
 * The keys and ids whose calls must wait. An instance exists only while a scan for one key's messages, such as
 * `purge({ key })`, is queued or running.
 */
export class Overtaking {
  readonly #heldKeys = new Set<Subject['key']>([ANY_KEY])
  readonly #heldIds = new Set<string | undefined>()
  #holdsAll = false
  hasPurge = false

  /**
   * Whether a call may start while earlier scans for a key's messages are still running. A call without `subjects`
   * affects the whole queue, and never may.
   */
  allows(subjects: readonly Subject[] | undefined, waitsForPurge = false): boolean {
    if (!subjects || this.#holdsAll || (waitsForPurge && this.hasPurge)) return false
    return !subjects.some(({ key, id }) => this.#heldKeys.has(key) || this.#heldIds.has(id))
  }

  /** Records a call that must wait, so that later calls for its keys and ids wait too. */
  hold(subjects: readonly Subject[] | undefined): void {
    this.#holdsAll ||= !subjects
    for (const { key, id } of subjects ?? []) {
      this.#heldKeys.add(key)
      if (id !== undefined) this.#heldIds.add(id)
    }
  }
}
