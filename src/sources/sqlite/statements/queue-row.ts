/** Reads and writes the row of a queue. */
import type { Counters } from '../../lifecycle/counters.ts'
import type { Statements } from '../database.ts'
import { ChangedColumns } from './changed-columns.ts'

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
  /** How many keys have limits of their own. */
  keyLimits: number
}

/** Each transaction copies the row. A spread of so many fields can be slow, and so can each later use of its result. */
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

/** All fields but the last, which is the id. */
const COLUMNS = new ChangedColumns('millrace_queues', FIELDS.slice(0, -1), 'id = ?')

/** Returns whether the row has changed. Both rows have their fields in the order of `SELECT_QUEUE`. */
export function updateQueueRow(statements: Statements, before: Readonly<QueueRow>, row: Readonly<QueueRow>): boolean {
  return COLUMNS.update(statements, Object.values(before), Object.values(row), row.id)
}
