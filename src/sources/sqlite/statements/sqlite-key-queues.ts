import { type KeyQueue, type KeyQueueStore, NO_KEY } from '../../lifecycle/key-queues.js'
import { type Message, NEVER } from '../../lifecycle/message.js'
import type { Statements } from '../database.js'
import { messageOf, READ_WAITING } from './row.js'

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

  frontOf(key: string): Pick<Message, 'rank' | 'place' | 'arrival'> | undefined {
    return this.statements.of(FRONT).get(this.queue, key) as Pick<Message, 'rank' | 'place' | 'arrival'> | undefined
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

  /** How many messages of the same key come before a ready one. */
  countAhead(message: Message): number {
    const [[count] = []] = this.statements.rows(COUNT_AHEAD, this.queue, ...placeIn(message))
    return count as number
  }

  /** Adds a message that has become ready. */
  add(message: Message): void {
    this.statements.of(ADD).run(this.queue, ...placeIn(message))
  }

  /** Removes a message that is ready no more. */
  remove(message: Message): void {
    this.statements.of(REMOVE).run(this.queue, ...placeIn(message))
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
