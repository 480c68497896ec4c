/**
 * Computes the database's free space for `PostgresBackend.readSpace()`, which `queue.diagnose()` uses. No query can see
 * the free space on the server's disk, so the operator must state the limit in the PostgreSQL setting
 * `millrace.max_size`.
 */
import type { StoreSpace } from '../../../contract/driver/space.ts'
import type { Database } from './database.ts'

/**
 * Returns the limit and the database's size. If the setting is absent, returns no row, and does not measure the
 * database.
 */
const SIZES = `SELECT json_build_array(pg_size_bytes(setting), pg_database_size(current_database()))::text
  FROM current_setting('millrace.max_size', true) setting WHERE setting <> ''`

export async function spaceOf(database: Database): Promise<StoreSpace | undefined> {
  const [sizes] = await database.queryServer(SIZES)
  if (!sizes) return undefined
  const [maxBytes, usedBytes]: [number, number] = JSON.parse(sizes)
  const remedy =
    'enlarge the disk and raise millrace.max_size. After a delete, only VACUUM FULL shrinks the database files'
  return { limit: 'millrace.max_size', remedy, maxBytes, usedBytes, freeBytes: maxBytes - usedBytes }
}
