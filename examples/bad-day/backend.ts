import type { Backend } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

/** Takes the URL of Redis or PostgreSQL, or the path of an SQLite file. */
export function openBackend(store: string): Backend {
  if (/^rediss?:/.test(store)) return redisBackend(store)
  if (/^postgres(ql)?:/.test(store)) return postgresBackend(store)
  return sqliteBackend(store)
}
