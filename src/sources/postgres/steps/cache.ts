/**
 * The data that a process remembers for the quick calls on one queue: its claims, the rows that it has read, the states of the queues that
 * its steps use, and the server's time. The server checks all of it, so a wrong value only costs another try.
 */
import { REAL_CLOCK } from '../../../contract/clock.js'
import { holdsRecords } from '../../../contract/names.js'
import { type Entry, GROUPS, type QueueCopy } from '../copy/queue-copy.js'
import type { Row } from '../copy/rows.js'
import { idOfList, type Snapshot, type Snapshots } from '../copy/snapshot.js'
import type { QueueState } from '../copy/state.js'
import { NO_SNAPSHOT } from './attempt.js'

const MAX_BYTES = 32 * 1024 * 1024
/** About what a row takes in memory, without its payload. */
const ROW_BYTES = 1_000
/** More than a topic has groups. */
const MAX_QUEUES = 20_000

export class Cache implements Snapshots {
  readonly #rows = new Map<string, Row>()
  readonly #queues = new Map<string, Snapshot>()
  #bytes = 0
  #serverAheadMs = 0

  constructor(readonly queue: string) {}

  get now(): number {
    return Math.floor(REAL_CLOCK.now() + this.#serverAheadMs)
  }

  get(queue: string): Snapshot | undefined {
    return this.#queues.get(queue)
  }

  /** Keeps the result of stored steps. `version` is that of the changed rows. */
  keep({ name, snapshot, entries }: QueueCopy, state: QueueState, version: number | null | undefined): void {
    const isOwn = name === this.queue
    if (state !== this.#queues.get(name)?.state) {
      if (this.#queues.size > MAX_QUEUES) this.#queues.clear()
      const lists = new Map([...snapshot.lists].filter(([id]) => id === idOfList(GROUPS)))
      this.#queues.set(name, { ...NO_SNAPSHOT, state, lists, ...(isOwn && { rows: this.#rows }) })
    }
    if (isOwn) for (const [id, entry] of entries) this.#keepEntry(id, entry, version)
  }

  setTime(now: number): void {
    this.#serverAheadMs = now - REAL_CLOCK.now()
  }

  addAll(rows: Iterable<Row | undefined>): void {
    for (const row of rows) if (row) this.#add(row)
  }

  /** A workflow soon replaces the records that it has stored. Their times here are guesses, which a replacement does not read. */
  #keepEntry(id: string, { before, message, isChanged, isNew }: Entry, version: number | null | undefined): void {
    if (!isChanged && before?.version === this.#rows.get(id)?.version) return
    this.forget(id)
    if (!isChanged || !version || !message) return
    if (isNew ? message.claim || holdsRecords(this.queue) : message.claim && !before?.lacksBytes)
      this.#add({ message, version, details: isNew ? undefined : before?.details })
  }

  /** Outcomes stay out, because only fresh counters tell whether an outcome is forgotten. */
  #add(row: Row): void {
    const { id, size, ending } = row.message
    this.forget(id)
    if (ending) return
    this.#rows.set(id, row)
    this.#bytes += size + ROW_BYTES
    if (this.#bytes <= MAX_BYTES) return
    for (const oldest of this.#rows.keys()) if (this.#bytes > MAX_BYTES / 2) this.forget(oldest)
  }

  forget(id: string): void {
    const row = this.#rows.get(id)
    if (!row) return
    this.#rows.delete(id)
    this.#bytes -= row.message.size + ROW_BYTES
  }
}
