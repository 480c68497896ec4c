/**
 * Defines a queue's row in `millrace_queues`, which holds its settings and counters. `SqliteQueue` copies the row at
 * the start of a transaction, and writes back the changed columns at the end.
 */
import type { Counters } from '../../lifecycle/counters.ts'
import type { Statements } from '../database.ts'
import { ChangedColumns } from './changed-columns.ts'

export interface QueueRow extends Counters {
  readonly id: number
  settings: string
  isPaused: number
  /**
   * Incremented when a message becomes ready, or a new due time is set. Other processes poll it to know when to wake
   * their consumers.
   */
  wakes: number
  /** Incremented by each transaction that cancels a claimed message, or revokes a claim through `queue.retry()`. */
  cancels: number
  /** A lower bound for the earliest `dueAt` of the queue's messages. */
  nextDueAt: number
  /** The `QueueGate` (the state of the rate limit and cooldown) as JSON. `null` while it is in its initial state. */
  gate: string | null
  /**
   * The measured size of the queue's history, as the JSON of a `CountedRange`. Null unless the queue has had
   * `history.maxBytes`.
   */
  counted: string | null
  /** How many keys have limits of their own. */
  keyLimits: number
}

/**
 * Copies the row field by field, once per transaction. Spreading this many fields can be slow, and can produce an
 * object that is slow to access.
 */
export function copyQueueRow(row: Readonly<QueueRow>): QueueRow {
  return {
    settings: row.settings,
    isPaused: row.isPaused,
    wakes: row.wakes,
    cancels: row.cancels,
    nextDueAt: row.nextDueAt,
    gate: row.gate,
    counted: row.counted,
    keyLimits: row.keyLimits,
    enqueued: row.enqueued,
    acked: row.acked,
    forwarded: row.forwarded,
    purged: row.purged,
    expired: row.expired,
    cancelled: row.cancelled,
    dropped: row.dropped,
    ready: row.ready,
    delayed: row.delayed,
    claimed: row.claimed,
    dead: row.dead,
    bytes: row.bytes,
    readyBytes: row.readyBytes,
    arrivals: row.arrivals,
    fence: row.fence,
    deaths: row.deaths,
    ends: row.ends,
    latestArrivalAt: row.latestArrivalAt,
    forgotten: row.forgotten,
    forgottenBefore: row.forgottenBefore,
    missed: row.missed,
    generation: row.generation,
    followUpsDueAt: row.followUpsDueAt,
    trimmed: row.trimmed,
    failed: row.failed,
    pauses: row.pauses,
    endedRetries: row.endedRetries,
    id: row.id,
  }
}

const FIELDS = Object.keys(copyQueueRow({} as QueueRow))
export const SELECT_QUEUE = `SELECT ${FIELDS} FROM millrace_queues WHERE name = ?`

/** Updates the changed columns of a queue's row. The last field, `id`, is left out because it never changes. */
const COLUMNS = new ChangedColumns('millrace_queues', FIELDS.slice(0, -1), 'id = ?')

/**
 * Writes the changed columns, and returns whether there were any. Both rows must have their fields in the order of
 * `SELECT_QUEUE`.
 */
export function updateQueueRow(statements: Statements, before: Readonly<QueueRow>, row: Readonly<QueueRow>): boolean {
  return COLUMNS.update(statements, Object.values(before), Object.values(row), row.id)
}
