/** `millrace copy` to and from Redis Cluster and Redis Sentinel. */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { copyStore } from '../../src/copy/copy.ts'
import { millrace } from '../support/cli/in-process.ts'
import { startCluster } from '../support/servers/redis-cluster.ts'
import { startSentinel } from '../support/servers/redis-sentinel.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { idsOf } from '../support/traffic.ts'
import { contentOf, fillShop } from './shop.ts'
import { openStores, refusal } from './stores.ts'

ignoreStalls()

const [cluster, sentinel] = await Promise.all([startCluster(), startSentinel()])
afterAll(() => Promise.all([cluster.stop(), sentinel.stop()]))

const clusterUrl = (...nodes: typeof cluster.nodes) =>
  `redis+cluster://${nodes.map(({ host, port }) => `${host}:${port}`)}`
const CLUSTER = clusterUrl(...cluster.nodes)
const SENTINEL = `redis+sentinel://127.0.0.1:${sentinel.sentinels[0].port}/${sentinel.options.name}`

function open(url: string) {
  const backend = url.startsWith('sqlite') ? sqliteBackend(url) : redisBackend(url)
  onTestFinished(() => backend.close())
  return backend
}

async function expectThereAndBack(source: string, redis: string, back: string): Promise<void> {
  for (const urls of [
    [source, redis],
    [redis, back],
  ]) {
    const { code, err } = await millrace('copy', ...urls)
    expect(code, err).toBe(0)
  }
  const expected = await contentOf(open(source))
  for (const url of [redis, back]) expect(await contentOf(open(url))).toEqual(expected)
}

it.each([
  ['a cluster, under a hash tag', `${CLUSTER}?hashTag=shop`, `${clusterUrl(cluster.nodes[1])}?hashTag=shop`],
  ['the master of a sentinel', `${SENTINEL}/1`, `${sentinel.master.url}/1`],
])('a service moves to %s and back, but not to another spelling', async (_, redis, sameRedis) => {
  const { url, to, backend } = await openStores()
  await fillShop(backend)
  await expectThereAndBack(url, redis, to)
  expect(await millrace('copy', redis, sameRedis)).toEqual(refusal('the same store'))
})

it('a cluster without a hash tag refuses runs and schedules, before the first write', async () => {
  const { url, backend } = await openStores()
  await fillShop(backend)
  expect(await millrace('copy', url, `${CLUSTER}?keyPrefix=refused`)).toEqual(refusal('?hashTag='))
  expect(await open(`${CLUSTER}?keyPrefix=refused`).queues()).toEqual([])
})

it('queues move to all masters of a cluster and back', async () => {
  const { url, to, backend } = await openStores()
  const names = idsOf(12)
  for (const name of names) await new Queue(name, { backend }).enqueue(name)
  await expectThereAndBack(url, CLUSTER, to)
  expect(new Set(await Promise.all(names.map((name) => cluster.nodeOf(name)))).size).toBe(3)
})

it('a copy outlasts a failover of its target, or a second start finishes it', async () => {
  const { url, backend, queue } = await openStores()
  await queue.enqueueAll(idsOf(1_200).map((id) => ({ id, payload: id })))
  const target = faultyBackend(open(`${SENTINEL}/2`))
  const held = target.inject({ verb: 'importMessages', kind: 'hold-reply', nth: 2 })
  const copying = copyStore(backend, target, () => {})
  await held.reached
  await sentinel.failover()
  held.release()
  // The old master may have died with a page that its replica lacks.
  await copying.catch(async () => expect(await millrace('copy', url, `${SENTINEL}/2`)).toMatchObject({ code: 0 }))
  expect(await contentOf(open(`${SENTINEL}/2`))).toEqual(await contentOf(backend))
})
