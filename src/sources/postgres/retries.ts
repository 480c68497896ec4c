/**
 * The verb `retries`. A plain statement finds the ids, so the listing also works in a schema that lacks the index.
 */
import type { Paged, StoredMessage } from '../../contract/driver.js'
import type { RetryPage, SeenRetry } from '../../contract/waiting-retries.js'
import { startOf } from '../lifecycle/administration.js'
import type { QueueStore } from '../lifecycle/queue-store.js'
import { findRetry, pageOfRetries } from '../lifecycle/retries.js'
import type { Database } from './connection/database.js'
import { WAITS_FOR_RETRY } from './sql/tables.js'
import { fromText, toText } from './working-set/rows.js'

interface FoundRetry extends SeenRetry {
  readonly arrival: number
}

/** One retry more than `limit` shows that another page follows. The search skips the dead entries before `delayed_due_from`. */
export async function findRetries(database: Database, queue: string, page: RetryPage): Promise<FoundRetry[]> {
  const { schema, target } = database
  const statement = `
    SELECT json_build_array(id, due_at, arrival)
    FROM ${schema}.messages
    WHERE queue = $1 AND ${WAITS_FOR_RETRY} AND (due_at, arrival) > ($2::bigint, $3::bigint)
      AND due_at >= (SELECT delayed_due_from FROM ${schema}.queue_states WHERE queue = $1 ORDER BY version DESC LIMIT 1)
    ORDER BY due_at, arrival
    LIMIT $4::bigint + 1`
  const [dueAt = 0, arrival = 0] = startOf('delayed', page) ?? []
  const values = [target.charset.escape(toText(queue)), ...[dueAt, arrival, page.limit].map(String)]
  const rows = await database.use((session) => session.query(statement, values))
  return rows
    .map((row) => JSON.parse(row as string))
    .map(([id, dueAt, arrival]) => ({ id: fromText(id), dueAt, arrival }))
}

/** Reads the messages of these retries. Leaves out those whose wait has ended since the search. */
export function readRetries(queue: QueueStore, found: readonly FoundRetry[], page: RetryPage): Paged<StoredMessage> {
  const { limit } = page
  const retries = found.slice(0, limit).flatMap((retry) => findRetry(queue, retry) ?? [])
  const last = found.length > limit && found[limit - 1]
  return { ...(last && { next: `${last.dueAt}:${last.arrival}` }), ...pageOfRetries(queue, retries, page) }
}
