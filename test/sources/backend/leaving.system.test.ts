/**
 * A program ends when its own work has ended. A backend neither keeps it alive after that, nor lets it end during a
 * wait.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { startPostgres } from '../../support/servers/postgres/server.js'
import { startRedis } from '../../support/servers/redis-server.js'

const leaving = await bundled(new URL('children/leaving.ts', import.meta.url))
const [redis, etcd, postgres] = await Promise.all([startRedis(), startEtcd(), startPostgres()])
const folder = mkdtempSync(join(tmpdir(), 'millrace-leaving-'))
afterAll(async () => {
  await Promise.all([redis.stop(), etcd.stop(), postgres.stop()])
  rmSync(folder, { recursive: true, force: true })
})

const TARGETS = { sqlite: join(folder, 'queues.db'), redis: redis.url, etcd: etcd.url, postgres: postgres.url }
const DEEDS = ['enqueues', 'handles a message', 'waits for a message', 'waits for an outcome']

it.each(Object.entries(TARGETS).flatMap(([name, target]) => DEEDS.map((deed) => [name, deed, target])))(
  'on %s, a program that %s ends by itself without closing the queue',
  async (name, deed, target) => {
    const child = new Child<string>(leaving, [name as string, target as string, deed as string])
    expect(await child.hear()).toBe('done')
    await child.end()
  },
)
