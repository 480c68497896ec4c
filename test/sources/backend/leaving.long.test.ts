/**
 * A program ends when its own work has ended. A backend neither keeps it alive after that, nor lets it end during a
 * wait.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { startRedis } from '../../support/servers/redis-server.ts'

const leaving = await bundled(new URL('children/leaving.ts', import.meta.url))
const servers = await Promise.all([startRedis(), startCluster(), startSentinel(), startEtcd(), startPostgres()])
const [redis, cluster, sentinel, etcd, postgres] = servers
const folder = mkdtempSync(join(tmpdir(), 'millrace-leaving-'))
afterAll(async () => {
  await Promise.all(servers.map((server) => server.stop()))
  rmSync(folder, { recursive: true, force: true })
})

const TARGETS = {
  sqlite: join(folder, 'queues.db'),
  redis: redis.url,
  'a Redis cluster': `redis+cluster://${cluster.nodes.map(({ host, port }) => `${host}:${port}`)}`,
  'Redis behind Sentinel': JSON.stringify(sentinel.options),
  etcd: etcd.url,
  postgres: postgres.url,
}
const DEEDS = [
  'enqueues',
  'handles a message',
  'polls once',
  'waits twice',
  'waits for a message',
  'waits for an outcome',
]

it.each(Object.entries(TARGETS).flatMap(([name, target]) => DEEDS.map((deed) => [name, deed, target])))(
  'on %s, a program that %s ends by itself without closing the queue',
  async (name, deed, target) => {
    const child = new Child<string>(leaving, [name as string, target as string, deed as string])
    expect(await child.hear()).toBe('done')
    await child.end()
  },
)
