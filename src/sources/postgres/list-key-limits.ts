/**
 * Implements the driver's `listKeyLimits()`, which lists the concurrency and rate limits that are set for individual
 * message keys. It is a read-only query, because `millrace copy` calls it too, and must not change the database that it
 * copies from.
 */
import type { KeyLimitsEntry, Page, Paged } from '../../contract/driver/driver.ts'
import { pageOfKeyLimits } from '../lifecycle/key-limits.ts'
import type { Database } from './connection/database.ts'
import { FIRST_KEY_LIMITS_REVISION } from './sql/schema.ts'
import { fromText, toText } from './working-set/rows.ts'

export async function listKeyLimits(
  database: Database,
  queue: string,
  { after = '', limit }: Page,
): Promise<Paged<KeyLimitsEntry>> {
  const statement = `SELECT json_build_array(key, limits) FROM ${database.schema}.key_limits
    WHERE queue = $1::jsonb->>'queue' AND key_utf8 > decode($1::jsonb->>'after', 'hex') ORDER BY key_utf8 LIMIT ${BigInt(limit + 1)}`
  const sent = JSON.stringify({ queue: toText(queue), after: Buffer.from(after).toString('hex') })
  const rows = await database.readIfPresent(statement, [sent], FIRST_KEY_LIMITS_REVISION)
  const found = rows.map((row): KeyLimitsEntry => {
    const [key, limits]: [string, string] = JSON.parse(row)
    return { key: fromText(key), limits: JSON.parse(limits) }
  })
  return pageOfKeyLimits(found, limit)
}
