/**
 * The PostgreSQL implementation of `HistoryStore`, which holds the finished messages of a queue with the `history`
 * setting. It does no I/O: it reads entries from a snapshot that is already loaded, and collects the new entries so
 * that the next write can insert them.
 */

import type { StoredFinished } from '../../../contract/driver/driver.ts'
import type { HistoryFilter, HistoryStore, Stamp } from '../../lifecycle/history.ts'
import { type Encode, type Fields, fromBase64, fromText, toText } from './rows.ts'
import type { ListName, LoadedList, Wants } from './snapshot.ts'
import type { QueueState } from './state.ts'
import { GROWTH } from './window.ts'

/** A finished message, as the SQL function `read_history` in `sql/load.ts` returns it. */
type FinishedRow = readonly [
  ...[number: number, id: string, key: string | null, state: StoredFinished['state'], endedAt: number],
  ...[details: string, payload: string, result: string | null],
]

interface Reader {
  loadedList<Item>(name: ListName, limit: number): LoadedList<Item> | undefined
  miss(): Wants
}

const OLDEST: ListName = { list: 'oldestFinished' }
/**
 * The first snapshot loads the end times of this many of the oldest history entries, to find those that have expired.
 */
const FIRST_READ = 101

/** The loaded part of a queue's history, plus the messages that the operations have added. */
export class LoadedHistory implements HistoryStore {
  readonly state: QueueState
  readonly reader: Reader
  /** The sequence number of the last message that was deleted from the history. */
  deleted: number
  /** Whether the server must measure or delete messages to bring the history within `maxBytes`. */
  needsTrim = false
  readonly #added: StoredFinished[] = []

  constructor(state: QueueState, reader: Reader) {
    this.state = state
    this.reader = reader
    this.deleted = state.finishedDeleted
  }

  get lastNumber(): number {
    return this.state.finished + this.#added.length
  }

  get oldest(): Stamp | undefined {
    const { finished, finishedDeleted } = this.state
    if (this.deleted >= finished) return this.#added[this.deleted - finished]
    const index = this.deleted - finishedDeleted
    const loaded = this.reader.loadedList<number>(OLDEST, FIRST_READ)
    const endedAt = loaded?.items[index]
    if (endedAt !== undefined) return { number: this.deleted + 1, endedAt }
    if (!loaded?.isComplete) this.reader.miss().addList(OLDEST, GROWTH * index)
    return undefined
  }

  add(message: Omit<StoredFinished, 'number'>): void {
    this.#added.push({ number: this.lastNumber + 1, ...message })
  }

  *list({ id, key, limit }: HistoryFilter, from?: number): Generator<StoredFinished> {
    const fits = (each: StoredFinished): boolean =>
      each.number <= (from ?? each.number) && (id === undefined ? each.key === (key ?? each.key) : each.id === id)
    yield* this.#added.filter(fits).reverse()
    const name: ListName = { list: 'finished', id, key, from }
    const loaded = this.reader.loadedList<FinishedRow>(name, limit + 1)
    if (!loaded) return
    for (const row of loaded.items) yield parseFinished(row)
    if (!loaded.isComplete) this.reader.miss().addList(name, GROWTH * loaded.items.length)
  }

  deleteOldest(): void {
    this.deleted += 1
  }

  /**
   * Deletes nothing here, because only the server knows the sizes of the entries. It sets `needsTrim` instead. The
   * server trims the history whenever a write has that flag, or adds an entry.
   */
  trimToBytes(): boolean {
    this.needsTrim = this.state.mayExceedMaxBytes
    return this.needsTrim
  }

  /** Returns the rows to insert. The server assigns their sequence numbers and end times. */
  newRows(encode: Encode): Fields[] | undefined {
    if (this.#added.length === 0) return undefined
    return this.#added.map(({ number, id, key, state, endedAt: _, bytes, result, ...details }) => ({
      nth: number - this.state.finished,
      id: toText(id),
      key: key && toText(key),
      state,
      details: JSON.stringify(details),
      payload: encode(bytes),
      result: encode(result),
    }))
  }
}

function parseFinished([number, id, key, state, endedAt, details, payload, result]: FinishedRow): StoredFinished {
  return {
    ...JSON.parse(details),
    ...{ number, id: fromText(id), state, endedAt, bytes: fromBase64(payload) },
    ...(key !== null && { key: fromText(key) }),
    ...(result !== null && { result: fromBase64(result) }),
  }
}
