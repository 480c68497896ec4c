import { type KeyQueue, type KeyQueueStore, NO_KEY, oldestAmong, type Position } from '../../lifecycle/key-queues.js'
import { type Message, NEVER } from '../../lifecycle/message.js'
import type { Statements } from '../database.js'
import { messageOf, READ_RECORD, READ_WAITING } from './row.js'

const STORED = [
  ...(['turn', 'ready', 'claimed', 'waiting', 'isPaused', 'restsUntil', 'starts'] as const),
  ...(['isOpen', 'rank', 'place', 'arrival', 'dueAt'] as const),
]
type Row = Record<Exclude<(typeof STORED)[number], 'starts' | 'dueAt'>, number> & {
  readonly key: string
  readonly starts: string | null
  readonly dueAt: number | null
}

const READ = `SELECT key, ${STORED} FROM millrace_lines WHERE queue = ?`
const READ_ONE = `${READ} AND key = ?`
const NEXT_DUE = `${READ} AND dueAt IS NOT NULL ORDER BY dueAt LIMIT 1`
const LARGEST = `${READ} AND ready > 1 AND key <> '${NO_KEY}' ORDER BY ready DESC, key LIMIT +?`
const KEYS = 'SELECT key FROM millrace_lines WHERE queue = ?'
const WRITE = `INSERT INTO millrace_lines (queue, key, ${STORED}) VALUES (?, ?, ${STORED.map(() => '?')})
  ON CONFLICT (queue, key) DO UPDATE SET ${STORED.map((name) => `${name} = excluded.${name}`)}`
const DELETE = 'DELETE FROM millrace_lines WHERE queue = ? AND key = ?'

/** An open key queue has the position of its first message. */
const NEXT = `${READ_WAITING} WHERE queue = ? AND state = 0 AND (rank, place, arrival) = (SELECT rank, place, arrival
  FROM millrace_lines WHERE queue = ? AND isOpen = 1 ORDER BY rank, turn, place, arrival LIMIT 1)`

/** `millrace_places` has the position of each ready message, by key. So the first one of a key is found at once. */
const INSERT_PLACE = 'INSERT INTO millrace_places (queue, key, rank, place, arrival)'
const ADD = `${INSERT_PLACE} VALUES (?, ?, ?, ?, ?)`
const ADD_ALL = `${INSERT_PLACE} SELECT queue, ifnull(key, '${NO_KEY}'), rank, place, arrival
  FROM millrace_messages WHERE queue = ? AND state = 0`
const REMOVE = 'DELETE FROM millrace_places WHERE queue = ? AND key = ? AND rank = ? AND place = ? AND arrival = ?'
const REMOVE_ALL = 'DELETE FROM millrace_places WHERE queue = ?'
const OF_KEY = 'FROM millrace_places WHERE queue = ? AND key = ?'
const FRONT = `SELECT rank, place, arrival ${OF_KEY} ORDER BY rank, place, arrival LIMIT 1`
const COUNT_AHEAD = `SELECT count(*) ${OF_KEY} AND (rank, place, arrival) < (?, ?, ?)`
const FIRST_ABOVE = `SELECT rank, place, arrival ${OF_KEY} AND rank > ? ORDER BY rank, place, arrival LIMIT +?`
const AT_POSITION = `${READ_RECORD} WHERE queue = ? AND state = 0 AND rank = ? AND place = ? AND arrival = ?`

/**
 * Under `perKey.maxLength`, a delayed message with a key is marked, and so enters the index `millrace_untried`. It leaves the index
 * with its state. So the count stays right when an earlier release ends the delay, or deletes the message.
 */
const UNTRIED = 'queue = ? AND state = 1 AND deliveryCount = 0'
const MARK = 'UPDATE millrace_messages SET countsForKey = 1 WHERE queue = ? AND id = ?'
const MARK_ALL = `UPDATE millrace_messages SET countsForKey = 1
  WHERE ${UNTRIED} AND dueAt IS NOT NULL AND key IS NOT NULL AND countsForKey IS NULL`
const COUNT_UNTRIED = `SELECT count(*) FROM millrace_messages WHERE countsForKey = 1 AND ${UNTRIED} AND key = ?`

/**
 * The key queues of a queue during one transaction.
 *
 * Reads a key queue once, and writes it only when a statement has to find it. So a batch of messages with one key costs one
 * write.
 */
export class SqliteKeyQueues implements KeyQueueStore {
  /** The key queues that this transaction has read. `undefined` stands for a key without a key queue. */
  readonly #known = new Map<string, KeyQueue | undefined>()
  /** The keys whose key queues differ from the table. */
  readonly #changed = new Set<string>()
  /** The answers of `countUntried`, so that a batch counts a key once. */
  readonly #untried = new Map<string | undefined, number>()
  /** The answer of `nextDue`, until a change of a key queue can make another one right. */
  #nextDue: { readonly keyQueue: KeyQueue | undefined } | undefined

  constructor(
    readonly statements: Statements,
    readonly queue: number,
  ) {}

  read(key: string): KeyQueue | undefined {
    if (!this.#known.has(key)) {
      const row = this.statements.of(READ_ONE).get(this.queue, key)
      this.#known.set(key, row ? keyQueueOf(row as Row) : undefined)
    }
    return this.#known.get(key)
  }

  write(keyQueue: KeyQueue): void {
    this.#change(keyQueue.key, keyQueue)
  }

  delete(key: string): void {
    this.#change(key, undefined)
  }

  keys(): readonly string[] {
    this.save()
    return this.statements.rows(KEYS, this.queue).map(([key]) => key as string)
  }

  frontOf(key: string): Position | undefined {
    return this.statements.of(FRONT).get(this.queue, key) as Position | undefined
  }

  next(): Message | undefined {
    this.save()
    const [row] = this.statements.rows(NEXT, this.queue, this.queue)
    return row && messageOf(row)
  }

  nextDue(): KeyQueue | undefined {
    if (!this.#nextDue) {
      this.save()
      const row = this.statements.of(NEXT_DUE).get(this.queue)
      this.#nextDue = { keyQueue: row ? keyQueueOf(row as Row) : undefined }
    }
    return this.#nextDue.keyQueue
  }

  largest(limit: number): readonly KeyQueue[] {
    this.save()
    return (this.statements.of(LARGEST).all(this.queue, limit) as Row[]).map(keyQueueOf)
  }

  oldestOf(key: string, limit: number): readonly Message[] {
    const { statements, queue } = this
    const positions = oldestAmong(
      (rank) => statements.of(FIRST_ABOVE).all(queue, key, rank, limit) as Position[],
      limit,
    )
    return positions.flatMap(({ rank, place, arrival }) =>
      statements.rows(AT_POSITION, queue, rank, place, arrival).map(messageOf),
    )
  }

  countUntried(key: string): number {
    const count = this.#untried.get(key) ?? (this.statements.row(COUNT_UNTRIED, this.queue, key)?.[0] as number)
    this.#untried.set(key, count)
    return count
  }

  /** Counts a new message that waits for its first try. */
  addUntried({ id, key }: Message): void {
    this.statements.of(MARK).run(this.queue, id)
    const count = this.#untried.get(key)
    if (count !== undefined) this.#untried.set(key, count + 1)
  }

  addAllUntried(): void {
    this.statements.of(MARK_ALL).run(this.queue)
    this.#untried.clear()
  }

  /** How many messages of the same key come before a ready one. */
  countAhead(message: Message): number {
    const [[count] = []] = this.statements.rows(COUNT_AHEAD, this.queue, ...placeIn(message))
    return count as number
  }

  /** Adds a message that has become ready. */
  add(message: Message): void {
    this.statements.of(ADD).run(this.queue, ...placeIn(message))
  }

  /** Removes a message that leaves its state. */
  remove(message: Message): void {
    if (message.state === 'ready') this.statements.of(REMOVE).run(this.queue, ...placeIn(message))
    else if (message.state === 'delayed') this.#untried.delete(message.key)
  }

  addAll(): void {
    this.statements.of(ADD_ALL).run(this.queue)
  }

  removeAll(): void {
    this.statements.of(REMOVE_ALL).run(this.queue)
  }

  /** Writes the changed key queues into the table. */
  save(): void {
    for (const key of this.#changed) {
      const keyQueue = this.#known.get(key)
      if (keyQueue) this.statements.of(WRITE).run(this.queue, key, ...valuesOf(keyQueue))
      else this.statements.of(DELETE).run(this.queue, key)
    }
    this.#changed.clear()
  }

  #change(key: string, keyQueue: KeyQueue | undefined): void {
    this.#known.set(key, keyQueue)
    this.#changed.add(key)
    const next = this.#nextDue?.keyQueue
    if (next?.key === key || (keyQueue?.dueAt ?? NEVER) < (next?.dueAt ?? NEVER)) this.#nextDue = undefined
  }
}

function placeIn({ key = NO_KEY, rank, place, arrival }: Message): [string, number, number, number] {
  return [key, rank, place, arrival]
}

function valuesOf(keyQueue: KeyQueue): (number | string | null)[] {
  const changed = {
    isPaused: Number(keyQueue.isPaused),
    isOpen: Number(keyQueue.isOpen),
    starts: keyQueue.starts.length > 0 ? JSON.stringify(keyQueue.starts) : null,
    dueAt: keyQueue.dueAt === NEVER ? null : keyQueue.dueAt,
  }
  const row = { ...keyQueue, ...changed }
  return STORED.map((name) => row[name])
}

function keyQueueOf({ isPaused, isOpen, starts, dueAt, ...others }: Row): KeyQueue {
  return {
    ...others,
    isPaused: isPaused === 1,
    isOpen: isOpen === 1,
    starts: starts === null ? [] : JSON.parse(starts),
    dueAt: dueAt ?? NEVER,
  }
}
