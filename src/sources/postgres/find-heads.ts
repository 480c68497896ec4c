/**
 * Implements the driver's `findHeads()` as one SQL query. The method finds the workflow runs that are missing from the
 * index of runs. A *head* is the message that holds a run's record, and is recognised by an id that equals its key.
 *
 * The shared implementation in `sources/lifecycle` would load every searched row into this process.
 */
import type { FoundHeads, HeadSearch, StoredMessage } from '../../contract/driver/driver.ts'
import { startOf } from '../lifecycle/listings.ts'
import type { Database } from './connection/database.ts'
import { fromText, toText } from './working-set/rows.ts'

/**
 * For each message state, the columns by which its messages are sorted (the same order as `positionIn` in
 * `lifecycle/order.ts`), and a condition that lets the query use a partial index.
 */
export const LISTS = {
  ready: { columns: ['rank', 'place', 'arrival'], condition: 'true' },
  delayed: { columns: ['due_at', 'arrival'], condition: 'due_at IS NOT NULL' },
  claimed: { columns: ['fence'], condition: 'due_at IS NOT NULL' },
} as const

type Answer = [ids: string[], lastId: string | null, next: string | null]

export async function findHeads(
  database: Database,
  queue: string,
  state: StoredMessage['state'],
  search: HeadSearch,
): Promise<FoundHeads> {
  const { schema, target } = database
  const { columns, condition } = LISTS[state]
  const start = startOf(state, search)
  const values = [queue, search.without, String(search.limit)].map((text) => target.charset.escape(toText(text)))
  const bind = (value = 0): string => `$${values.push(String(Math.ceil(value)))}::bigint`
  const conditions = [
    `queue = $1 AND state = '${state}' AND ${condition}`,
    start && `(${columns}) > (${columns.map((_, at) => bind(start[at]))})`,
    state === 'delayed' && search.dueBefore !== undefined && `due_at < ${bind(search.dueBefore)}`,
  ]
  // The query reads one extra row, to find out whether another page follows.
  const statement = `WITH page AS (
      SELECT id, key, concat_ws(':', ${columns}) AS cursor, row_number() OVER (ORDER BY ${columns}) AS n FROM (
        SELECT id, key, ${columns} FROM ${schema}.messages WHERE ${conditions.filter(Boolean).join(' AND ')}
        ORDER BY ${columns} LIMIT $3::int + 1) listed)
    SELECT json_build_array(
      ARRAY(SELECT id FROM page WHERE n <= $3 AND id = key
        AND (SELECT m.ended IS NULL FROM ${schema}.messages m WHERE (m.id, m.queue) = ($2 || page.id, $1)) IS NOT TRUE ORDER BY n),
      (SELECT id FROM page WHERE n = $3),
      (SELECT cursor FROM page WHERE n = $3 AND EXISTS (SELECT FROM page WHERE n > $3)))`
  const [answer] = await database.use((session) => session.query(statement, values))
  const [ids, lastId, next] = JSON.parse(answer as string) as Answer
  return { items: ids.map(fromText), ...(next !== null && { next, lastId: fromText(lastId as string) }) }
}
