/**
 * Converts between a `KeyQueue` (the round-robin state of one message key) and its row in the table `millrace_lines`,
 * and writes that row. `SqliteKeyQueues` uses these functions.
 */
import type { KeyQueue } from '../../lifecycle/key-queues.ts'
import { NEVER } from '../../lifecycle/message.ts'
import type { Statements } from '../database.ts'
import { ChangedColumns } from './changed-columns.ts'

const STORED = [
  ...['turn', 'ready', 'claimed', 'waiting', 'isPaused', 'restsUntil', 'starts'],
  ...['isOpen', 'rank', 'place', 'arrival', 'dueAt'],
  ...['stalled', 'outage'],
]

export type KeyQueueRow = readonly [
  ...[turn: number, ready: number, claimed: number, waiting: number],
  ...[isPaused: number, restsUntil: number, starts: string | null],
  ...[isOpen: number, rank: number, place: number, arrival: number, dueAt: number | null],
  ...[stalled: number, outage: string | null],
  key: string,
]

/** Selects the rows of one queue, with the columns in the order of `KeyQueueRow`. */
export const SELECT_KEY_QUEUES = `SELECT ${STORED}, key FROM millrace_lines WHERE queue = ?`

const INSERT = `INSERT INTO millrace_lines (${STORED}, key, queue) VALUES (${STORED.map(() => '?')}, ?, ?)`
const OF_KEY = 'queue = ? AND key = ?'
const DELETE = `DELETE FROM millrace_lines WHERE ${OF_KEY}`
const COLUMNS = new ChangedColumns('millrace_lines', STORED, OF_KEY)

/** Inserts, updates or deletes the row of a key. `undefined` stands for no row. */
export function writeKeyQueueRow(
  statements: Statements,
  queue: number,
  before: KeyQueueRow | undefined,
  after: KeyQueueRow | undefined,
): void {
  if (before && after) COLUMNS.update(statements, before, after, queue, keyIn(after))
  else if (after) statements.of(INSERT).run(...after, queue)
  else if (before) statements.of(DELETE).run(queue, keyIn(before))
}

export function rowOf(keyQueue: KeyQueue): KeyQueueRow {
  const { turn, ready, claimed, waiting, isPaused, restsUntil, starts, isOpen, rank, place, arrival, dueAt, key } =
    keyQueue
  // biome-ignore format: one line for each group of columns
  return [
    turn, ready, claimed, waiting,
    Number(isPaused), restsUntil, starts.length > 0 ? JSON.stringify(starts) : null,
    Number(isOpen), rank, place, arrival, dueAt === NEVER ? null : dueAt,
    keyQueue.stalled, keyQueue.outage ? JSON.stringify(keyQueue.outage) : null,
    key,
  ]
}

export function keyQueueOf(row: KeyQueueRow): KeyQueue {
  const [turn, ready, claimed, waiting, isPaused, restsUntil, starts, isOpen, rank, place, arrival, dueAt] = row
  const { 12: stalled, 13: outage, 14: key } = row
  // biome-ignore format: one line for each group of columns
  return {
    key, turn, ready, claimed, waiting,
    isPaused: isPaused === 1, restsUntil, starts: starts === null ? [] : JSON.parse(starts),
    isOpen: isOpen === 1, rank, place, arrival, dueAt: dueAt ?? NEVER,
    stalled, outage: outage === null ? undefined : JSON.parse(outage),
  }
}

export function keyIn(row: KeyQueueRow): string {
  return row.at(-1) as string
}
