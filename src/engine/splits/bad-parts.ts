/**
 * Counts the bad parts of one split message, such as the invalid rows of a file, that the option `setAside` has moved
 * to another queue. It also keeps the ids that they got there. With `resumable`, both are saved in the progress that is
 * stored with the message.
 *
 * A part's id depends on its position in the message. If the file is edited, the same bad row may be set aside again at
 * another position. It then reuses its former id, so that the other queue recognises it as a duplicate.
 */
import type { StoredSplit } from '../store/stored-cursor.ts'

type Stored = Pick<StoredSplit, 'setAside' | 'setAsideIds' | 'formerIds' | 'forgiven'>
/** One set-aside part. `item` is a hash of the item's content, without its index. */
type Entry = readonly [index: number, id: string, item?: number]

/** The most ids that the cursor stores. Each lease renewal sends the whole cursor, and each id adds 70 bytes to it. */
const MAX_STORED_IDS = 1_000

export class BadParts {
  #count: number
  /** How many parts were bad when the message last became a dead letter for `setAside.max`. */
  #forgiven: number
  #entries: Entry[]
  /** The ids and hashes of items that were set aside before `forgetFrom`, and have not been set aside again since. */
  #former: (readonly [id: string, item: number])[]

  constructor({ setAside = 0, setAsideIds = [], formerIds = [], forgiven = 0 }: Stored = {}) {
    this.#count = setAside
    this.#entries = [...setAsideIds]
    this.#former = [...formerIds]
    this.#forgiven = forgiven
  }

  get count(): number {
    return this.#count
  }

  /** How many parts count towards `setAside.max`. */
  get unforgiven(): number {
    return this.#count - this.#forgiven
  }

  /** The ids of the set-aside parts, ordered by index. */
  get ids(): string[] {
    return this.#sorted().map(([, id]) => id)
  }

  add(index: number, id: string, item: number): void {
    this.#count += 1
    this.#entries.push([index, id, item])
  }

  /**
   * Returns the id under which this item was set aside before. Each id is returned only once, so two equal items keep
   * two ids.
   */
  takeFormerId(item: number): string | undefined {
    const at = this.#former.findIndex(([, other]) => other === item)
    return at < 0 ? undefined : this.#former.splice(at, 1)[0]?.[0]
  }

  /** Resets the count for `setAside.max`, so that a requeued dead letter does not fail again at its next bad part. */
  forgive(): void {
    this.#forgiven = this.#count
  }

  /** Forgets the set-aside parts from this index on, because they will run again. */
  forgetFrom(first: number): void {
    const kept = this.#entries.filter(([index]) => index < first)
    this.#count = Math.min(first, this.#count - (this.#entries.length - kept.length))
    this.#forgiven = Math.min(this.#forgiven, this.#count)
    for (const [index, id, item] of this.#sorted())
      if (index >= first && item !== undefined) this.#former.push([id, item])
    this.#former = this.#former.slice(-MAX_STORED_IDS)
    this.#entries = kept
  }

  toStored(): Stored {
    return {
      ...(this.#count > 0 && { setAside: this.#count, setAsideIds: this.#sorted().slice(0, MAX_STORED_IDS) }),
      ...(this.#former.length > 0 && { formerIds: this.#former }),
      ...(this.#forgiven > 0 && { forgiven: this.#forgiven }),
    }
  }

  #sorted(): Entry[] {
    return this.#entries.sort(([one], [other]) => one - other)
  }
}
