/**
 * The SQL that lists the messages of each state in order, and that lists and counts retries. `SqliteQueue` runs it for
 * claims and paged listings, and `../copying.ts` reuses the sort orders.
 */
import { CRASH_REASONS } from '../../../contract/reserved/reasons.ts'
import type { Listed } from '../../lifecycle/order.ts'
import { READ_ANY, READ_RECORD, READ_WAITING } from './row.ts'

interface Listing {
  readonly first: string
  readonly behind: string
}

/**
 * For each state, the sort columns (matching `positionIn`), and the condition that makes SQLite use the state's partial
 * index.
 */
export const LISTS = {
  ready: { condition: 'state = 0', order: ['rank', 'place', 'arrival'] },
  delayed: { condition: 'state = 1 AND dueAt IS NOT NULL', order: ['dueAt', 'arrival'] },
  claimed: { condition: 'state = 2 AND dueAt IS NOT NULL', order: ['fence'] },
  dead: { condition: 'state = 3', order: ['endNumber'] },
} as const

export const LISTINGS = listings(READ_WAITING, READ_ANY)
/** The same listings as `LISTINGS`, but without the payloads. */
export const RECORD_LISTINGS = listings(READ_RECORD, READ_RECORD)

const IS_NO_VICTIM = CRASH_REASONS.map((start) => `coalesce(json_extract(errors, '$[#-1]'), '') NOT GLOB '${start}*'`)
/** The SQL form of `waitsForRetry` in `src/contract`. Keep the two in sync. */
const RETRIES_IN = {
  delayed: 'INDEXED BY millrace_retries WHERE queue = ? AND state = 1 AND attempt > 1',
  ready: `INDEXED BY millrace_due_retries
    WHERE queue = ? AND state = 0 AND attempt > 1 AND promotedAttempt IS NOT attempt AND ${IS_NO_VICTIM.join(' AND ')}`,
}

export const RETRIES = {
  delayed: `${READ_RECORD} ${RETRIES_IN.delayed} AND (dueAt, arrival) > (?, ?) ORDER BY dueAt, arrival LIMIT +?`,
  ready: `${READ_RECORD} ${RETRIES_IN.ready} AND (arrivedAt, arrival) > (?, ?) ORDER BY arrivedAt, arrival LIMIT +?`,
}

export const COUNT_RETRIES = `SELECT count(*) FROM (SELECT 1 FROM millrace_messages ${RETRIES_IN.delayed}
  UNION ALL SELECT 1 FROM millrace_messages ${RETRIES_IN.ready} LIMIT +?)`

function listings(readWaiting: string, readAny: string): Readonly<Record<Listed, Listing>> {
  return {
    ready: listing('ready', readWaiting),
    delayed: listing('delayed', readWaiting),
    claimed: listing('claimed', readAny),
    dead: listing('dead', readAny),
  }
}

function listing(state: Listed, read: string): Listing {
  const { condition, order } = LISTS[state]
  const select = `${read} WHERE queue = ? AND ${condition}`
  // Write `LIMIT +?`, which is an expression. With a bare `LIMIT ?`, SQLite would plan the statement again for each
  // bound value.
  const rest = `ORDER BY ${order} LIMIT +?`
  return { first: `${select} ${rest}`, behind: `${select} AND (${order}) > (${order.map(() => '?')}) ${rest}` }
}
