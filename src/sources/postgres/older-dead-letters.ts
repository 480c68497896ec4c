/**
 * Lists dead letters on PostgreSQL, newest first, for the driver's `newestDeadLetters()`. Millrace's SQL functions can
 * only read the first page of the unfiltered listing. This file handles the other cases: later pages, and listings that
 * are filtered by message key.
 *
 * A plain SQL query finds the ids, so the feature needs no new SQL function, and therefore no schema migration.
 */
import type { DeadPage, Paged, StoredDeadLetter } from '../../contract/driver/driver.ts'
import { cursorNumberOf } from '../lifecycle/history.ts'
import { pageOfDeadLetters } from '../lifecycle/listings.ts'
import type { QueueStore } from '../lifecycle/queue-store.ts'
import type { Database } from './connection/database.ts'
import type { ExactSet } from './working-set/exact-set.ts'
import { fromText, toText } from './working-set/rows.ts'

type Death = readonly [id: string, number: number]

/**
 * Finds the id and the sequence number of each dead letter of a page, newest first. One result more than `limit` means
 * that another page follows.
 */
export async function findDeaths(database: Database, queue: string, page: DeadPage): Promise<Death[]> {
  const { key, limit } = page
  const statement = `
    SELECT json_build_array(id, ended)
    FROM ${database.schema}.messages
    WHERE queue = $1 AND state = 'dead' AND ended > 0 AND ended < $2::bigint ${key === undefined ? '' : 'AND key = $4'}
    ORDER BY ended DESC
    LIMIT $3::bigint + 1`
  const stored = (name: string): string => database.target.charset.escape(toText(name))
  const before = cursorNumberOf(page) ?? Number.MAX_SAFE_INTEGER
  const values = [stored(queue), String(before), String(limit), ...(key === undefined ? [] : [stored(key)])]
  const rows = await database.use((session) => session.query(statement, values))
  return rows.map((row) => JSON.parse(row as string) as Death).map(([id, number]) => [fromText(id), number])
}

/** Reads the dead letters that `findDeaths` has found. Omits those that were requeued or purged since then. */
export function readLetters(queue: QueueStore, deaths: readonly Death[], page: DeadPage): Paged<StoredDeadLetter> {
  const { limit } = page
  const letters = deaths.slice(0, limit).flatMap(([id, number]) => {
    const message = queue.read(id)
    return message?.state === 'dead' && message.ending?.number === number ? [message] : []
  })
  if (page.withoutPayloads) (queue as ExactSet).loadIdsBriefly()
  const last = deaths.length > limit && deaths[limit - 1]
  return { ...(last && { next: String(last[1]) }), ...pageOfDeadLetters(queue, letters, page) }
}
