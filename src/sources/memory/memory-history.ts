/**
 * Stores the history of finished messages for one `MemoryQueue`. Each entry links to the previous entry with the same
 * id, and to the previous entry with the same key, so filtered listings need no scan.
 */

import type { StoredFinished } from '../../contract/driver/driver.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import type { HistoryFilter, HistoryStore } from '../lifecycle/history.ts'
import { type CountedRange, type Measure, MeasuredHistory } from '../lifecycle/measured-history.ts'
import { sizeOfLog } from '../lifecycle/message.ts'

interface Entry {
  readonly message: StoredFinished
  /** The links are entry numbers, because object references would keep deleted entries in memory. */
  readonly previousOfId: number | undefined
  readonly previousOfKey: number | undefined
}

export class MemoryHistory extends MeasuredHistory implements HistoryStore {
  lastNumber = 0
  protected counted: CountedRange | undefined
  readonly #entries = new Map<number | undefined, Entry>()
  readonly #lastOfId = new Map<string, number>()
  readonly #lastOfKey = new Map<string | undefined, number>()

  get oldest(): StoredFinished | undefined {
    return this.#entries.get(this.lastNumber - this.#entries.size + 1)?.message
  }

  add(message: Omit<StoredFinished, 'number'>): void {
    const { id, key } = message
    const number = ++this.lastNumber
    this.#entries.set(number, {
      message: { number, ...message },
      previousOfId: this.#lastOfId.get(id),
      previousOfKey: this.#lastOfKey.get(key),
    })
    this.#lastOfId.set(id, number)
    this.#lastOfKey.set(key, number)
  }

  *list({ id, key }: HistoryFilter, from?: number): Generator<StoredFinished> {
    if (id !== undefined) yield* this.#follow(from ?? this.#lastOfId.get(id), (entry) => entry.previousOfId)
    else if (key !== undefined) yield* this.#follow(from ?? this.#lastOfKey.get(key), (entry) => entry.previousOfKey)
    else yield* this.#follow(from ?? this.lastNumber, ({ message }) => message.number - 1)
  }

  protected measure(number: number): Measure {
    const { message } = this.#entries.get(number) as Entry
    const { id, key = '', errors, result, log, endedAt } = message
    const texts = Buffer.byteLength([id, key, ...errors].join(''))
    return { endedAt, bytes: sizeOf(message) + (result?.byteLength ?? 0) + sizeOfLog(log) + texts }
  }

  protected removeOldest(): void {
    const { number, id, key } = this.oldest as StoredFinished
    this.#entries.delete(number)
    if (this.#lastOfId.get(id) === number) this.#lastOfId.delete(id)
    if (this.#lastOfKey.get(key) === number) this.#lastOfKey.delete(key)
    if (this.#entries.size === 0) this.lastNumber = 0
  }

  *#follow(from: number | undefined, previousOf: (entry: Entry) => number | undefined): Generator<StoredFinished> {
    for (let entry = this.#entries.get(from); entry; entry = this.#entries.get(previousOf(entry))) yield entry.message
  }
}
