/**
 * The later pages of the verb `newestDeadLetters`. The functions of the schema read only the first page.
 *
 * A plain statement finds the ids, so a listing needs no migration.
 */
import type { Paged, StoredDeadLetter } from '../../contract/driver/driver.ts'
import { pageOfDeadLetters } from '../lifecycle/administration.ts'
import type { QueueStore } from '../lifecycle/queue-store.ts'
import type { Database } from './connection/database.ts'
import { fromText, toText } from './working-set/rows.ts'

type Death = readonly [id: string, number: number]

/** Finds the deaths before a number, newest first. One death more than `limit` shows that another page follows. */
export async function findDeaths(database: Database, queue: string, before: number, limit: number): Promise<Death[]> {
  const statement = `
    SELECT json_build_array(id, ended)
    FROM ${database.schema}.messages
    WHERE queue = $1 AND state = 'dead' AND ended > 0 AND ended < $2::bigint
    ORDER BY ended DESC
    LIMIT $3::bigint + 1`
  const values = [database.target.charset.escape(toText(queue)), String(before), String(limit)]
  const rows = await database.use((session) => session.query(statement, values))
  return rows.map((row) => JSON.parse(row as string) as Death).map(([id, number]) => [fromText(id), number])
}

/** Reads the letters of these deaths. Leaves out those that were requeued or purged since the search. */
export function readLetters(queue: QueueStore, deaths: readonly Death[], limit: number): Paged<StoredDeadLetter> {
  const letters = deaths.slice(0, limit).flatMap(([id, number]) => {
    const message = queue.read(id)
    return message?.state === 'dead' && message.ending?.number === number ? [message] : []
  })
  const last = deaths.length > limit && deaths[limit - 1]
  return { ...(last && { next: String(last[1]) }), ...pageOfDeadLetters(queue, letters, limit) }
}
