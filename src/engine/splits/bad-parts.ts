/**
 * Counts the parts of one message that were set aside, and keeps their ids. A resumable split stores both in its cursor.
 */
import type { StoredSplit } from '../store/stored-cursor.js'

type Stored = Pick<StoredSplit, 'setAside' | 'setAsideIds' | 'forgiven'>

/** Each renewal sends the whole cursor, and each id adds 50 bytes to it. */
const MAX_STORED_IDS = 1_000

export class BadParts {
  #count: number
  /** How many parts were bad when the message last became a dead letter for `setAside.max`. */
  #forgiven: number
  #entries: (readonly [index: number, id: string])[]

  constructor({ setAside = 0, setAsideIds = [], forgiven = 0 }: Stored = {}) {
    this.#count = setAside
    this.#entries = [...setAsideIds]
    this.#forgiven = forgiven
  }

  get count(): number {
    return this.#count
  }

  /** How many parts count towards `setAside.max`. */
  get unforgiven(): number {
    return this.#count - this.#forgiven
  }

  /** In the order of the split. */
  get ids(): string[] {
    return this.#sorted().map(([, id]) => id)
  }

  add(index: number, id: string): void {
    this.#count += 1
    this.#entries.push([index, id])
  }

  /** Otherwise the requeued dead letter would die at its next bad part. */
  forgive(): void {
    this.#forgiven = this.#count
  }

  /** The parts from this index on run again. */
  forgetFrom(first: number): void {
    const kept = this.#entries.filter(([index]) => index < first)
    this.#count = Math.min(first, this.#count - (this.#entries.length - kept.length))
    this.#forgiven = Math.min(this.#forgiven, this.#count)
    this.#entries = kept
  }

  toStored(): Stored {
    if (this.#count === 0) return {}
    const setAsideIds = this.#sorted().slice(0, MAX_STORED_IDS)
    return { setAside: this.#count, setAsideIds, ...(this.#forgiven > 0 && { forgiven: this.#forgiven }) }
  }

  #sorted(): (readonly [index: number, id: string])[] {
    return this.#entries.sort(([one], [other]) => one - other)
  }
}
