/**
 * Stores the state of each message key on etcd, and an index of its ready messages. `key-queues.ts` and `EtcdQueue` use
 * it in queues that schedule their keys round-robin.
 *
 *   k/<digest>             the key's scheduling state (`KeyQueue`), and the sort position of its first ready message
 *   q/<digest>/<position>  one entry for each ready message of the key, in claim order
 *
 * The digest is a hash of the message key. It has a fixed length and no slash, so the entries of two message keys never
 * interleave in etcd's sort order.
 */
import { bookKeyOf } from '../../../contract/driver/bookings.ts'
import { type KeyQueue, NO_KEY, newKeyQueue, oldestAmong } from '../../lifecycle/key-queues.ts'
import type { Message } from '../../lifecycle/message.ts'
import { AGEING_RANK, positionIn } from '../../lifecycle/order.ts'
import { awaitsFirstTry } from '../../lifecycle/room.ts'
import type { KeyValue } from '../client/client.ts'
import type { Plan, Whereabouts } from '../plan.ts'
import { blankMessage, decode, digitsOf, encode, encodeRow, endOf, type Keys, positionAfter } from '../records.ts'
import { likelyPlaces, type Messages } from './messages.ts'

/** The approximate size of the stored state of a new message key, not counting the key itself. */
const NEW_RECORD_BYTES = 250
/** The default values for the state of a message key. To save space, fields with these values are not stored. */
const BLANK = newKeyQueue(NO_KEY, 0)

interface KeyRecord {
  readonly key: string
  queue?: KeyQueue | undefined
  /** The position of the first ready message. */
  first?: readonly number[] | undefined
  /** An upper bound for the `place` (the timestamp by which they are sorted) of the key's ready messages. */
  last: number
  /** The number of the key's delayed messages that were never delivered. */
  untried: number
}

/**
 * How many ready messages a key has, and the sort timestamp of the last. From these, a read estimates how wide a range
 * it needs for the key's first messages. Stale values are harmless, because they only affect performance.
 */
export interface KeySpread {
  readonly key: string
  readonly ready: number
  readonly last: number
}

export class KeyRecords {
  readonly keys: Keys
  readonly plan: Plan
  readonly messages: Messages
  /** The approximate size of the changed key states that `finish` will write. */
  changedBytes = 0
  readonly #records = new Map<string, KeyRecord>()
  readonly #changed = new Set<KeyRecord>()
  readonly #digests = new Map<string, string>()
  /**
   * For each message key, the cached bounds for reading its first messages. A claim reads them once per round of the
   * round-robin.
   */
  readonly #whereabouts = new Map<string, Whereabouts>()

  constructor(keys: Keys, plan: Plan, messages: Messages) {
    this.keys = keys
    this.plan = plan
    this.messages = messages
  }

  read(key: string): Readonly<KeyRecord> {
    const known = this.#records.get(key)
    if (known) return known
    const stored = this.plan.get(this.#nameOf(key))
    const record = stored ? decodeRecord(stored) : newRecord(key)
    this.#records.set(key, record)
    return record
  }

  /** Returns the state of a message key so that the caller can modify it, and marks it to be written by `finish`. */
  change(key: string = NO_KEY): KeyRecord {
    const record = this.read(key)
    if (this.#changed.has(record)) return record
    this.#changed.add(record)
    this.changedBytes += this.plan.get(this.#nameOf(key))?.length ?? NEW_RECORD_BYTES + key.length
    return record
  }

  /**
   * Returns the states of the first `count` stored message keys, plus any others that the operations have already read.
   */
  list(count: number): Readonly<KeyRecord>[] {
    const start = this.keys.rows('keys')
    for (const { key, value } of this.plan.range(start, endOf(start), count)) {
      this.plan.addKnown(key, value)
      this.read(decodeRecord(value).key)
    }
    return [...this.#records.values()]
  }

  /**
   * Adds a ready message to its key's index, or counts a delayed message that was never delivered. If `stored` (the
   * encoded message) is given and small, the index entry contains a copy of it.
   */
  add(message: Message, stored?: Buffer): void {
    if (awaitsFirstTry(message)) this.change(message.key).untried += 1
    if (message.state !== 'ready') return
    const record = this.change(message.key)
    const position = positionIn('ready', message)
    this.plan.put(this.#rowOf(record.key, position), encodeRow(message.id, stored))
    if (!record.first || digitsOf(position) < digitsOf(record.first)) record.first = position
    record.last = Math.max(record.last, message.place)
  }

  remove(message: Message): void {
    if (awaitsFirstTry(message)) this.change(message.key).untried -= 1
    if (message.state !== 'ready') return
    const record = this.change(message.key)
    const position = positionIn('ready', message)
    this.plan.deleteRow(this.#rowOf(record.key, position))
    if (record.first?.at(-1) !== message.arrival) return
    const spread = spreadOf(record)
    const [next] = spread.ready === 1 ? [] : this.firstRows(spread, position, 1)
    record.first = next && positionAfter(this.#rowOf(record.key), next.key)
  }

  /**
   * Returns the index entries of a key's first ready messages. It does not need the key's stored state, so both can be
   * fetched in the same round trip.
   */
  firstRows(spread: KeySpread, first: readonly number[], count: number): readonly KeyValue[] {
    const where = this.#whereabouts.getOrInsertComputed(spread.key, () => this.#locate(spread, first, count))
    const start = this.#rowOf(spread.key)
    return this.plan.range(start, endOf(start), count, where)
  }

  oldestOf(key: string, limit: number): readonly Message[] {
    const { first } = this.read(key)
    if (!first) return []
    const spread = spreadOf(this.read(key))
    const rowsAbove = (rank: number, count: number): readonly KeyValue[] =>
      rank < AGEING_RANK
        ? this.firstRows(spread, first, count)
        : this.plan.range(this.#rowOf(key, [rank + 1]), endOf(this.#rowOf(key)), count)
    const oldest = oldestAmong((rank, count) => this.messages.recordsOf(rowsAbove(rank, count)), limit)
    if (this.plan.isComplete) return oldest
    // Some values are not cached, so `Store` will fetch them and rerun the operations. Until then, return placeholder
    // messages to evict. Otherwise a batch enqueue would stop at its first full key, and each key would need its own
    // round trips.
    const { readyBytes, ready } = this.messages.stored
    const standIn = (index: number): Message =>
      Object.assign(blankMessage(), { id: `@${index}`, size: readyBytes / (ready || 1) })
    return Array.from({ length: Math.min(limit, spread.ready) }, (_, index) => oldest[index] ?? standIn(index))
  }

  /** Counts the ready messages of the same key that are ahead of the given ready message. */
  countAhead(message: Message): number {
    const start = this.#rowOf(message.key ?? NO_KEY)
    return this.messages.countAhead(message, start, start)
  }

  digestOf(key: string): string {
    return this.#digests.getOrInsertComputed(key, () => bookKeyOf(key))
  }

  /** Adds the changed key states to the planned transaction. */
  finish(): void {
    for (const record of this.#changed) {
      if (record.queue || record.untried > 0) this.plan.put(this.#nameOf(record.key), encodeRecord(record))
      else this.plan.delete(this.#nameOf(record.key))
    }
  }

  /**
   * Estimates where the index entries of a key's first messages are, to keep the range read short.
   *
   * Once the key's stored state is cached, the estimate uses that, and ignores the planned changes. A message that
   * these operations enqueue gets a later timestamp each time that they are rerun. Bounds based on that message would
   * therefore request a new read every time.
   */
  #locate(spread: KeySpread, first: readonly number[], count: number): Whereabouts {
    const { key } = spread
    const value = this.plan.get(this.#nameOf(key))
    const stored = value ? decodeRecord(value) : newRecord(key)
    const { ready, last } = this.plan.known.has(this.#nameOf(key)) ? spreadOf(stored) : spread
    const from = stored.first ?? first
    const [rank = 0, place = 0] = from
    const likelyEnds = likelyPlaces(place, last, ready, count).map((end) => this.#rowOf(key, [rank, end]))
    return { from: this.#rowOf(key, from), likelyEnds, isLean: true }
  }

  #nameOf(key: string): string {
    return this.keys.rows('keys') + this.digestOf(key)
  }

  /**
   * Returns the etcd key of an entry in the index of one message key's ready messages. Without a position, it returns
   * the prefix of that whole index.
   */
  #rowOf(key: string, position: readonly number[] = []): string {
    return `${this.keys.rows('ofKey')}${this.digestOf(key)}/${digitsOf(position)}`
  }
}

export function spreadOf({ key, queue, last }: KeyRecord): KeySpread {
  return { key, ready: queue?.ready ?? 0, last }
}

function newRecord(key: string): KeyRecord {
  return { key, last: 0, untried: 0 }
}

function encodeRecord(record: KeyRecord): Buffer {
  const differs = ([field, value]: [string, unknown]): boolean =>
    field !== 'key' && value !== BLANK[field as keyof KeyQueue]
  return encode({ ...record, queue: record.queue && Object.fromEntries(Object.entries(record.queue).filter(differs)) })
}

function decodeRecord(stored: Buffer): KeyRecord {
  const record = decode<KeyRecord>(stored).value
  record.queue &&= Object.assign(newKeyQueue(record.key, 0), record.queue)
  return record
}
