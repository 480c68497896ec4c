/** Reads and writes the row of a queue. */
import { COUNTERS, type Counters } from '../../lifecycle/counters.js'
import type { Statements } from '../database.js'

export interface QueueRow extends Counters {
  readonly id: number
  settings: string
  isPaused: number
  /** Grows when a message becomes ready, or is due earlier than before. Other processes poll this number. */
  wakes: number
  /** Grows with each request to cancel a claimed message, and with each retry of one. */
  cancels: number
  /** The earliest `dueAt` of the messages, or an earlier instant. */
  nextDueAt: number
  /** The gate of the queue as JSON. Null if it is a new one. */
  gate: string | null
  /** The `CountedRange` of the history as JSON. Null unless the queue has had `history.maxBytes`. */
  counted: string | null
}

const STORED = ['settings', 'isPaused', 'wakes', 'cancels', 'nextDueAt', 'gate', 'counted', ...COUNTERS] as const
export const SELECT_QUEUE = `SELECT ${STORED}, id FROM millrace_queues WHERE name = ?`

/** The statement for each set of columns. A set has one bit for each of `STORED`. */
const updates = new Map<number, string>()
/** Each connection keeps its statements. Past so many sets, a new one writes all columns. */
const MAX_UPDATES = 200
const ALL_COLUMNS = 2 ** STORED.length - 1

/**
 * Writes the columns that have changed, because to bind all of them costs more than the write. Returns whether any has changed.
 * Both rows have their fields in the order of `SELECT_QUEUE`.
 */
export function updateQueueRow(statements: Statements, before: Readonly<QueueRow>, row: Readonly<QueueRow>): boolean {
  const [oldValues, values] = [Object.values(before), Object.values(row)]
  const changed: unknown[] = []
  let columns = 0
  for (let index = 0, bit = 1; index < STORED.length; index += 1, bit *= 2) {
    if (values[index] === oldValues[index]) continue
    changed.push(values[index])
    columns += bit
  }
  if (columns === 0) return false
  if (updates.size < MAX_UPDATES || updates.has(columns)) statements.of(updateOf(columns)).run(...changed, row.id)
  else statements.of(updateOf(ALL_COLUMNS)).run(...values)
  return true
}

function updateOf(columns: number): string {
  if (!updates.has(columns)) {
    const names = STORED.filter((_, index) => Math.floor(columns / 2 ** index) % 2 === 1)
    updates.set(columns, `UPDATE millrace_queues SET ${names.map((name) => `${name} = ?`)} WHERE id = ?`)
  }
  return updates.get(columns) as string
}
