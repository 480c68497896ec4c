/** Ends leases in the store. So a worker can have a lease that no stall outlasts, and the test need not wait for its end. */
import Database from 'better-sqlite3'
import { Etcd3 } from 'etcd3'
import { Redis } from 'ioredis'
import { redisBackend } from 'millrace/redis'
import pg from 'pg'

/** Ends all leases of the store at this URL, as if their time had come. */
export async function endLeases(url: string): Promise<void> {
  if (url.startsWith('sqlite:')) return onSqlite(url.slice('sqlite:'.length))
  if (url.startsWith('postgres')) return onPostgres(url)
  return url.startsWith('etcd:') ? onEtcd(new URL(url)) : onRedis(url)
}

function onSqlite(path: string): void {
  const database = new Database(path)
  database.exec(`BEGIN IMMEDIATE;
    UPDATE millrace_messages SET dueAt = unixepoch() * 1000 WHERE state = 2;
    UPDATE millrace_queues SET nextDueAt = 0;
    COMMIT`)
  database.close()
}

async function onPostgres(url: string): Promise<void> {
  const client = new pg.Client(url)
  await client.connect()
  await client.query(`UPDATE millrace.queue_states SET claimed_due_from = 1;
    UPDATE millrace.messages SET due_at = ${Date.now() - 1_000} WHERE state = 'claimed'`)
  await client.end()
}

async function onEtcd({ host, pathname }: URL): Promise<void> {
  const client = new Etcd3({ hosts: host })
  const { kvs } = await client.getAll().prefix(pathname.slice(1)).exec()
  for (const ID of new Set(kvs.map(({ lease }) => lease))) {
    // A short lease may have ended meanwhile.
    if (ID !== '0') await client.leaseClient.leaseRevoke({ ID }).catch(ignoreMissingLease)
  }
  client.close()
}

function ignoreMissingLease(error: Error): void {
  if (!error.message.includes('lease not found')) throw error
}

async function onRedis(url: string): Promise<void> {
  const [redis, backend] = [new Redis(url), redisBackend(url)]
  for (const key of await redis.keys('millrace:*:claimed'))
    for (const claim of await redis.zrange(key, '0', '-1')) await redis.zadd(key, 'XX', Date.now() - 1_000, claim)
  // A queue remembers when its next lease ends. A sweep reads that instant again.
  for (const name of await backend.queues()) await backend.open(name, { close: async () => {} }).sweep(1_000)
  await Promise.all([redis.quit(), backend.close()])
}
