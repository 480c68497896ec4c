/**
 * Implements the driver's `retries()` and `countRetries()`, which list and count the messages that wait for a retry.
 * They use plain SQL queries instead of the schema's functions, so they also work in an older schema without the retry
 * indexes.
 */
import type { Paged, StoredMessage } from '../../contract/driver/driver.ts'
import {
  boundedCount,
  MAX_COUNTED_RETRIES,
  RETRY_STATES,
  type RetryCount,
  type RetryPage,
  type RetryState,
  type SeenRetry,
} from '../../contract/driver/waiting-retries.ts'
import { startOf } from '../lifecycle/listings.ts'
import type { QueueStore } from '../lifecycle/queue-store.ts'
import { findRetry, pageOfRetries } from '../lifecycle/retries.ts'
import type { Database } from './connection/database.ts'
import { WAITS_FOR_RETRY } from './sql/tables.ts'
import type { ExactSet } from './working-set/exact-set.ts'
import { fromText, toText } from './working-set/rows.ts'

interface FoundRetry extends SeenRetry {
  readonly arrival: number
}

/**
 * For each state, the column by which its retries are sorted. The order matches `positionOfRetry` in
 * `lifecycle/order.ts`.
 */
const DUE_AT = { delayed: 'due_at', ready: 'arrived_at' }

/**
 * Builds the `FROM` target and the condition that select the retries in one state, for the queue `$1`. No delayed
 * message is due before `delayed_due_from`, so starting there skips the index entries of deleted rows.
 */
function retriesIn({ schema }: Database, state: RetryState): string {
  const all = `${schema}.messages WHERE queue = $1 AND ${WAITS_FOR_RETRY[state]}`
  if (state === 'ready') return all
  return `${all}
    AND due_at >= (SELECT delayed_due_from FROM ${schema}.queue_states WHERE queue = $1 ORDER BY version DESC LIMIT 1)`
}

/**
 * Counts the retries, up to `MAX_COUNTED_RETRIES`. The `ORDER BY` makes the planner use the index, whatever its
 * statistics say.
 */
export async function countRetries(database: Database, queue: string): Promise<RetryCount> {
  const limit = `LIMIT ${MAX_COUNTED_RETRIES + 1}`
  const parts = RETRY_STATES.map(
    (state) => `(SELECT FROM ${retriesIn(database, state)} ORDER BY ${DUE_AT[state]}, arrival ${limit})`,
  )
  const statement = `SELECT count(*) FROM (${parts.join(' UNION ALL ')} ${limit}) found`
  const [found] = await database.use((session) =>
    session.query(statement, [database.target.charset.escape(toText(queue))]),
  )
  return boundedCount(Number(found))
}

/** Finds the retries for one page. One result more than `limit` means that another page follows. */
export async function findRetries(database: Database, queue: string, page: RetryPage): Promise<FoundRetry[]> {
  const { target } = database
  const position = `${DUE_AT[page.state]}, arrival`
  const statement = `
    SELECT json_build_array(id, attempt, ${position})
    FROM ${retriesIn(database, page.state)} AND (${position}) > ($2::bigint, $3::bigint)
    ORDER BY ${position}
    LIMIT $4::bigint + 1`
  const [dueAt = 0, arrival = 0] = startOf(page.state, page) ?? []
  const values = [target.charset.escape(toText(queue)), ...[dueAt, arrival, page.limit].map(String)]
  const rows = await database.use((session) => session.query(statement, values))
  return rows
    .map((row) => JSON.parse(row as string))
    .map(([id, attempt, dueAt, arrival]) => ({ id: fromText(id), attempt, dueAt, arrival }))
}

/** Reads the messages that `findRetries` has found. Omits those that no longer wait for that retry. */
export function readRetries(queue: QueueStore, found: readonly FoundRetry[], page: RetryPage): Paged<StoredMessage> {
  const { limit } = page
  const retries = found
    .slice(0, limit)
    .flatMap((retry) => findRetry(queue, retry) ?? [])
    .filter(({ state }) => state === page.state)
  if (page.withoutPayloads) (queue as ExactSet).loadIdsBriefly()
  const last = found.length > limit && found[limit - 1]
  return { ...(last && { next: `${last.dueAt}:${last.arrival}` }), ...pageOfRetries(queue, retries, page) }
}
