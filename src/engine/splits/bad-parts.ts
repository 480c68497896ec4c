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
/**
 * One row that `setAside` has moved to another queue: its position in the message, and its id in that queue. `item` is
 * a hash of the row's content.
 */
type Entry = readonly [index: number, id: string, item?: number]

/**
 * The most ids of set-aside rows that are saved with the message's progress. Each lease renewal sends that whole
 * progress to the store, and each id adds 70 bytes.
 */
const MAX_STORED_IDS = 1_000

export class BadParts {
  #count: number
  /**
   * How many rows had been set aside when the message last became a dead letter for exceeding `setAside.max`. They no
   * longer count towards that limit.
   */
  #forgiven: number
  #entries: Entry[]
  /**
   * The ids and content hashes of rows that were set aside earlier, but must be processed again because the input has
   * changed (see `forgetFrom`). A row that is set aside again reuses its id from here.
   */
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

  /** How many of the message's set-aside rows count towards `setAside.max`. */
  get unforgiven(): number {
    return this.#count - this.#forgiven
  }

  /** The ids that the set-aside rows have in their new queue, in the order of the rows. */
  get ids(): string[] {
    return this.#sorted().map(([, id]) => id)
  }

  add(index: number, id: string, item: number): void {
    this.#count += 1
    this.#entries.push([index, id, item])
  }

  /**
   * Returns the id under which a row with the content hash `item` was set aside before, if any. Each id is returned
   * only once, so two equal rows keep two ids.
   */
  takeFormerId(item: number): string | undefined {
    const at = this.#former.findIndex(([, other]) => other === item)
    return at < 0 ? undefined : this.#former.splice(at, 1)[0]?.[0]
  }

  /**
   * Resets the count for `setAside.max`, so that a dead letter that is requeued does not fail again at its next bad
   * row.
   */
  forgive(): void {
    this.#forgiven = this.#count
  }

  /** Forgets the set-aside rows from the index `first` on, because those rows will be processed again. */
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
