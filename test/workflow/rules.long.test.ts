import { Cluster } from 'ioredis'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import pg from 'pg'
import { afterAll, describe, expect, it } from 'vitest'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startCluster } from '../support/servers/redis-cluster.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { freshPath } from '../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { on } from '../support/workflow/world.ts'
import { CASES } from './cases/index.ts'

ignoreStalls()

const [server, cluster, postgres] = await Promise.all([startRedis(), startCluster(), startPostgres()])
const client = new Cluster([...cluster.nodes])
// The cases share their connections, because each new connection compiles the schema's functions anew.
const pool = new pg.Pool({ connectionString: postgres.url, idleTimeoutMillis: 0 }).on('error', () => {})

afterAll(async () => {
  client.disconnect()
  await pool.end()
  await Promise.all([server.stop(), cluster.stop(), postgres.stop()])
})

describe('workflows in SQLite', () => {
  for (const [title, test] of CASES) it(title, () => on(sqliteBackend(freshPath(), { durability: 'normal' }), test))
})

describe('workflows on PostgreSQL', () => {
  for (const [title, test] of CASES) it(title, () => on(postgresBackend(pool), test))
})

describe('workflows on Redis', () => {
  for (const [title, test] of CASES) it(title, () => on(redisBackend(server.url), test))
})

/**
 * Under a `hashTag` all queues lie on one node, which runs the same scripts as a single server. Only the names of the keys differ, and
 * the search for queues. So each kind of call that reaches a second queue needs one case.
 */
const ON_CLUSTER = [
  'a failure stops the other branch, and then undoes in reverse',
  'a removal needs force while a run is open, and then cancels its steps and undoes nothing',
  'a step whose last lease ends fails, and leaves no dead letter',
  'a map waits for room in a bounded key',
  'child runs are steps',
  'runs are listed by state, and reads create no workflow',
  'posted values come in their order, and an id drops a repeat',
  'a stream goes on through a restart',
  'a retry gives each job of a map its own cursor',
  'the place of a parent goes to its descendants, and to no other run of its key',
  'the first limit reaches a worker that is at work, and a producer that does not know it',
  'a delayed run is listed, takes a value without beginning, and a later start replaces it, also under a limit',
]

describe('workflows on a Redis Cluster', () => {
  const cases = Object.fromEntries(CASES)
  for (const title of ON_CLUSTER) it(title, () => on(redisBackend(client, { hashTag: 'shop' }), cases[title]))

  it('need a hashTag', () => {
    const error = { name: 'UnsupportedError', message: expect.stringContaining('give it a hashTag') }
    expect(() => new Workflow('order', { backend: redisBackend(client) })).toThrow(expect.objectContaining(error))
  })
})
