import type { Backend } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

export function backendAt(url: string): Backend {
  if (url.startsWith('sqlite:')) return sqliteBackend(url, { durability: 'normal' })
  return url.startsWith('redis:') ? redisBackend(url) : postgresBackend(url)
}
