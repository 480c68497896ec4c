/** A PostgreSQL server for the tests of one file, and transactions that a test ends by hand. */
import { type Backend, consume, type Queue, type QueueOptions } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { afterAll, onTestFinished } from 'vitest'
import { queueOn } from '../../support/queues.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'

export async function startRig() {
  ignorePostgresStalls()
  const server = await startPostgres()
  const backend = postgresBackend(server.url)
  afterAll(async () => {
    await backend.close()
    await server.stop()
  })
  return {
    server,
    backend,
    open: (options: Partial<QueueOptions<unknown>> = {}, name?: string) =>
      queueOn<unknown>(backend, { leaseMs: 600_000, ...options }, name),
    /** Another backend, as another process would have one. */
    connect(): Backend {
      const other = postgresBackend(server.url)
      onTestFinished(() => other.close())
      return other
    },
    async begin(level = 'READ COMMITTED'): Promise<pg.Client> {
      const client = new pg.Client(server.url)
      onTestFinished(() => client.end())
      await client.connect()
      await client.query(`BEGIN ISOLATION LEVEL ${level}`)
      return client
    },
  }
}

export async function drain(queue: Queue, concurrency = 1): Promise<unknown[]> {
  const payloads: unknown[] = []
  await consume(queue.source({ until: 'empty' }), ({ payload }) => void payloads.push(payload), { concurrency })
  return payloads
}
