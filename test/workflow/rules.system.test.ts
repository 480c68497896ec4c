import { Cluster } from 'ioredis'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import { afterAll, describe, expect, it } from 'vitest'
import { freshPath } from '../sources/sqlite/rig.js'
import { startPostgres } from '../support/servers/postgres/server.js'
import { startCluster } from '../support/servers/redis-cluster.js'
import { startRedis } from '../support/servers/redis-server.js'
import { CASES } from './cases/index.js'
import { on } from './world.js'

const [server, cluster, postgres] = await Promise.all([startRedis(), startCluster(), startPostgres()])
const client = new Cluster([...cluster.nodes])

afterAll(async () => {
  client.disconnect()
  await Promise.all([server.stop(), cluster.stop(), postgres.stop()])
})

describe('workflows in SQLite', () => {
  for (const [title, test] of CASES) it(title, () => on(sqliteBackend(freshPath(), { durability: 'normal' }), test))
})

describe('workflows on PostgreSQL', () => {
  for (const [title, test] of CASES) it(title, () => on(postgresBackend(postgres.url), test))
})

describe('workflows on Redis', () => {
  for (const [title, test] of CASES) it(title, () => on(redisBackend(server.url), test))
})

describe('workflows on a Redis Cluster', () => {
  for (const [title, test] of CASES) it(title, () => on(redisBackend(client, { hashTag: 'shop' }), test))

  it('need a hashTag', () => {
    const error = { name: 'UnsupportedError', message: expect.stringContaining('give it a hashTag') }
    expect(() => new Workflow('order', { backend: redisBackend(client) })).toThrow(expect.objectContaining(error))
  })
})
