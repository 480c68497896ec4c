/** The default retention keeps the ids of a busy hour, and bounds the bytes of results. */
import { consume } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, describe, expect, it } from 'vitest'
import { queueOn } from '../support/queues.ts'
import { startEtcd } from '../support/servers/etcd-server.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'

const [redis, postgres, etcd] = await Promise.all([startRedis(), startPostgres(), startEtcd()])
const BACKENDS = [
  memoryBackend(),
  sqliteBackend(':memory:'),
  redisBackend(redis.url),
  postgresBackend(postgres.url),
  etcdBackend({ hosts: etcd.url }),
]
afterAll(async () => {
  await Promise.all(BACKENDS.map((backend) => backend.close()))
  await Promise.all([redis.stop(), postgres.stop(), etcd.stop()])
})

describe.each(BACKENDS)('on $name', (backend) => {
  const entries = (count) => Array.from({ length: count }, (_, index) => ({ id: `m${index}`, payload: index }))
  const stateOf = async (queue, id) => (await queue.outcome(id)).state

  it('an id and its result outlast 12,000 later messages', async () => {
    const queue = queueOn(backend)
    for (let from = 0, all = entries(12_000); from < all.length; from += 50)
      await queue.enqueueAll(all.slice(from, from + 50))
    await consume(queue.source({ until: 'idle' }), ({ id }) => id, { concurrency: 64, storeResult: true })
    expect(await queue.outcome('m0')).toEqual({ state: 'done', result: 'm0' })
    expect(await queue.enqueue(0, { id: 'm0' })).toMatchObject({ status: 'duplicate' })
  })

  it('a result counts as one outcome for each kB', async () => {
    const queue = queueOn(backend)
    for (const { id } of entries(230)) await queue.enqueue(0, { id })
    // 222 of these results fit into 200 MB.
    await consume(queue.source({ until: 'idle' }), () => 'x'.repeat(899_998), { storeResult: true })
    expect([await stateOf(queue, 'm6'), await stateOf(queue, 'm8')]).toEqual(['unknown', 'done'])
  })
})
