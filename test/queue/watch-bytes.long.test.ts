import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { faultyBackend } from 'millrace/testing'
import { expect, it, onTestFinished } from 'vitest'
import { startEtcd } from '../support/servers/etcd-server.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { startTcpProxy } from '../support/servers/tcp-proxy.ts'
import { until } from '../support/wait.ts'

const PAYLOAD_BYTES = 100_000

it.each([
  ['Redis', startRedis, redisBackend],
  ['PostgreSQL', startPostgres, postgresBackend],
  ['etcd', startEtcd, etcdBackend],
])('on %s, ten polls of a watcher fetch less than one payload', async (_, start, backendOn) => {
  const server = await start()
  onTestFinished(() => server.stop())
  const url = new URL(server.url)
  let fetched = 0
  const replies = (chunk: Buffer) => {
    fetched += chunk.length
    return { passed: [chunk], cut: false }
  }
  const proxy = await startTcpProxy(Number(url.port), () => ({ requests() {}, replies }))
  onTestFinished(() => proxy.stop())
  url.port = String(proxy.port)
  const backend = faultyBackend(backendOn(url.href.replace(/\/$/, '')))
  await using queue = new Queue<string>('videos', { backend })
  const { id } = await queue.enqueue('x'.repeat(PAYLOAD_BYTES))
  const statuses = queue.watch(id)[Symbol.asyncIterator]()
  expect((await statuses.next()).value.payload).toHaveLength(PAYLOAD_BYTES)

  const polls = () => backend.calls.filter((call) => call === 'inspect').length
  await until('the first reads have ended', () => polls() > 3)
  const [before, fetchedBefore] = [polls(), fetched]
  await until('ten polls have begun', () => polls() > before + 10)
  await statuses.return()

  expect(fetched - fetchedBefore).toBeLessThan(PAYLOAD_BYTES)
})
