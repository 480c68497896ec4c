/** Runs the recipes of the page on tuning whose gain only a real server shows. */
import { crc32 } from 'node:zlib'
import { mergeMap, pipe, type Queue, rateLimit, run } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { programOf } from '../../support/examples/recipes/excerpt.ts'
import { named, startProxy } from '../../support/servers/proxy.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { holdingTime } from '../../support/steady-time.ts'
import { tick } from '../../support/wait.ts'

ignoreStalls()

const page = 'manual/tuning'
const cluster = await startCluster()
afterAll(() => cluster.stop())
const CLUSTER_URL = `redis+cluster://${cluster.nodes.map(({ host, port }) => `${host}:${port}`)}`

describe('the shards of a queue on a cluster', () => {
  it('use all nodes, and keep the order of each key', async () => {
    const newOrders = range(120).map((number) => ({ customer: `c${number % 40}`, number }))
    const [shipped, stop] = [[] as typeof newOrders, new AbortController()]
    const ship = async ({ payload }): Promise<void> => {
      // An earlier order takes longer, so a later one would overtake it if both ran at once.
      for (const _ of range(newOrders.length - payload.number)) await tick()
      if (shipped.push(payload) === newOrders.length) stop.abort()
    }
    const program = programOf({ page, from: 'const shards', within: '$ return shards' })
    const names = { backend: backendOn(CLUSTER_URL), crc32, newOrders, ship, signal: stop.signal }
    const shards = (await program(names)) as Queue<unknown>[]

    const byCustomer = (a, b): number => a.customer.localeCompare(b.customer)
    expect(shipped.toSorted(byCustomer)).toEqual(newOrders.toSorted(byCustomer))
    for (const server of cluster.servers) expect(await inspect(server).keys('*{orders-?}:ended')).not.toEqual([])
    const firstNodes = await Promise.all(shards.slice(0, 3).map(({ name }) => cluster.nodeOf(name)))
    expect(new Set(firstNodes).size).toBe(2)
  })

  it('each have their own ids, claims and pause', async () => {
    const backend = backendOn(CLUSTER_URL)
    const shards = range(3).map(() => queueOn(backend, { limits: { maxClaimed: 1 } }))
    for (const shard of shards) expect(await shard.enqueue('a', { id: 'a' })).toMatchObject({ status: 'enqueued' })
    await shards[0].pause()
    const deliveries = await Promise.all(shards.map((shard) => shard.tryReceive()))
    expect(deliveries.map((delivery) => delivery?.id)).toEqual([undefined, 'a', 'a'])
  })

  it('share a named rateLimit', async () => {
    const began = Date.now()
    const working = range(6).map(async () => {
      const backend = backendOn(CLUSTER_URL)
      const shard = queueOn(backend)
      await shard.enqueue('a')
      const limit = rateLimit({ name: 'carrier', backend, limit: 1, perMs: 200 })
      await run(pipe(shard.source({ until: 'empty' }), limit, mergeMap(tick, 1)))
    })
    await Promise.all(working)
    expect(Date.now() - began).toBeGreaterThanOrEqual(5 * 200)
  })
})

it('a loop that does not await its acks sends each with the next claim', async ({ onTestFinished }) => {
  const proxy = await startProxy((await freshServer()).port)
  onTestFinished(() => proxy.stop())
  const orders = queueOn<number>(backendOn(proxy.url))
  await orders.enqueueAll(range(50).map((payload) => ({ payload })))
  const errors: unknown[] = []
  const program = programOf({ page, from: 'for await (const order' })
  proxy.forget()
  const report = (error) => errors.push(error)
  await holdingTime(() => program({ orders, ship: () => tick(), signal: undefined, report }))

  expect(proxy.count(named('evalsha'))).toBeLessThan(55)
  expect([errors, await orders.stats()]).toMatchObject([[], { ackedTotal: 50, claimed: 0 }])
})
