import type { Backend } from 'millrace'

/** Takes the URL of Redis or PostgreSQL, or the path of an SQLite file. It loads only that store's client. */
export async function openBackend(store: string): Promise<Backend> {
  if (/^rediss?:/.test(store)) return (await import('millrace/redis')).redisBackend(store)
  if (/^postgres(ql)?:/.test(store)) return (await import('millrace/postgres')).postgresBackend(store)
  return (await import('millrace/sqlite')).sqliteBackend(store)
}
