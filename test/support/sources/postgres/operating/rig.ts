/** The tests of this folder run the backend as production runs PostgreSQL. This file has what they share. */
import { randomBytes } from 'node:crypto'
import { inspect } from 'node:util'
import { type Backend, consume, type Queue, type QueueOptions } from 'millrace'
import { type PostgresBackendOptions, postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { expect } from 'vitest'
import { expectStats } from '../../../queues.ts'
import { QueueRig } from '../../../rig.ts'
import type { PostgresServer } from '../../../servers/postgres/server.ts'
import { idsOf, produce } from '../../../traffic.ts'

/** Has the characters that a URL must escape. */
export const PASSWORD = 's3cr3t:@/#?%'

/** Gives a test a schema of its own, and closes its clients. */
export class Rig extends QueueRig {
  readonly schema = `s${randomBytes(6).toString('hex')}`

  backend(target: string | pg.Pool, options?: PostgresBackendOptions): Backend {
    const backend = postgresBackend(target, { schema: this.schema, ...options })
    this.defer(() => backend.close())
    return backend
  }

  /** Opens the queue `jobs` with connections of its own, as another process would. */
  client(target: string | pg.Pool, options?: Partial<QueueOptions<string>>): Queue<string> {
    return this.queue(this.backend(target), options, 'jobs')
  }

  pool(config: pg.PoolConfig): pg.Pool {
    const pool = new pg.Pool(config).on('error', () => {})
    this.defer(() => pool.end())
    return pool
  }

  /** Opens a session of another program. */
  async session(url: string): Promise<pg.Client> {
    const client = new pg.Client(url).on('error', () => {})
    this.defer(() => client.end())
    await client.connect()
    return client
  }

  /** Creates a role that has the name of the schema. Fulfils with its URL. */
  async role(server: PostgresServer, attributes = ''): Promise<string> {
    await server.query(`CREATE ROLE ${this.schema} LOGIN PASSWORD '${PASSWORD}' ${attributes}`)
    return changed(server.url, { username: this.schema, password: encodeURIComponent(PASSWORD) })
  }
}

export function changed(url: string, parts: Partial<URL>): string {
  return Object.assign(new URL(url), parts).href
}

export async function hasListener(server: PostgresServer): Promise<boolean> {
  return (await server.sessions()).some(({ query, state }) => /^LISTEN "\w+"/.test(query) && state === 'idle')
}

/** Lets clients of one new queue enqueue, administer and work at once. Checks that each message is handled once. */
export async function expectToWork(...queues: Queue<string>[]): Promise<void> {
  const ids = idsOf(20 * queues.length)
  const handled: string[] = []
  await produce(queues, ids)
  await Promise.all(queues.map((queue) => queue.pause().then(() => queue.resume())))
  await Promise.all(
    queues.map((queue) =>
      consume(queue.source({ until: 'idle' }), ({ payload }) => void handled.push(payload), { concurrency: 3 }),
    ),
  )
  expect(handled.sort()).toEqual(ids.sort())
  await expectStats(queues[0], { enqueuedTotal: ids.length, ackedTotal: ids.length })
}

/** Checks that a producer and a worker get an error that names the cause and no password. The engine does not repeat its kind. */
export async function expectRefusal(queue: Queue<string>, cause: RegExp): Promise<void> {
  for (const call of [() => queue.enqueue('a'), () => queue.work(() => {})]) {
    const error = await call().catch((reason) => reason)
    expect(String(error)).toMatch(cause)
    expect(error.name).toBe('BackendError')
    expect(inspect(error, { depth: 10, showHidden: true })).not.toContain('s3cr3t')
  }
}

/** Commits the work of one client of the pool. */
export async function inTransactionOf<R>(pool: pg.Pool, work: (client: pg.PoolClient) => Promise<R>): Promise<R> {
  const client = await pool.connect()
  try {
    await client.query('BEGIN')
    return await work(client)
  } finally {
    await client.query('COMMIT')
    client.release()
  }
}
