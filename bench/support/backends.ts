import type { Backend } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

export type StoreName = 'SQLite' | 'Redis' | 'PostgreSQL'

export const BACKENDS: Readonly<Record<StoreName, (url: string) => Backend>> = {
  SQLite: sqliteBackend,
  Redis: redisBackend,
  PostgreSQL: postgresBackend,
}
