/** Implements the driver's `pausedKeys()`, which lists the paused keys of a queue, as one read-only SQL query. */
import type { Database } from './connection/database.ts'
import { fromText, toText } from './working-set/rows.ts'

export async function findPausedKeys(database: Database, queue: string, limit: number): Promise<string[]> {
  const statement = `SELECT to_json(key) FROM ${database.schema}.key_queues
    WHERE queue = $1::jsonb->>'queue' AND is_paused AND unused_since IS NULL LIMIT ${BigInt(limit)}`
  const rows = await database.readIfPresent(statement, [JSON.stringify({ queue: toText(queue) })])
  return rows.map((row) => fromText(JSON.parse(row)))
}
