/** Reads and writes the row of a queue. */
import { COUNTERS, type Counters } from '../../lifecycle/counters.js'
import type { Statements } from '../database.js'
import { ChangedColumns } from './changed-columns.js'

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

const COLUMNS = new ChangedColumns('millrace_queues', STORED, 'id = ?')

/** Returns whether the row has changed. Both rows have their fields in the order of `SELECT_QUEUE`. */
export function updateQueueRow(statements: Statements, before: Readonly<QueueRow>, row: Readonly<QueueRow>): boolean {
  return COLUMNS.update(statements, Object.values(before), Object.values(row), row.id)
}
