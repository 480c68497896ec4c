/** Topics, ephemeral queues and requests on a server: their keys, a Cluster, and connections that break. */
import { Cluster } from 'ioredis'
import { BackendUnavailableError, consume, type QueueOptions, Topic } from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { allKeys, backendOn, Client, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { urlOf } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import { VERBS } from './tour.ts'

ignoreStalls()

async function behindProxy() {
  const server = await freshServer()
  const proxy = await startTcpProxy(server.port)
  onTestFinished(() => proxy.stop())
  const cut = async () => {
    await proxy.refuse()
    proxy.resetAll()
  }
  return { redis: inspect(server), near: backendOn(server.url), far: backendOn(urlOf(proxy)), proxy, cut }
}

describe('a subscriber', () => {
  /** Fulfils when the subscriber has acked a first message. `seen` gets its later payloads and its gaps. */
  async function subscribed(options: Partial<QueueOptions<number>>) {
    const network = await behindProxy()
    const topic = new Topic<number>('news', { backend: network.near, ...options })
    const group = await topic.group('g')
    const source = new Topic<number>('news', { backend: network.far, ...options }).source({ group: 'g' })
    const seen: unknown[] = []
    source.events.subscribe((event) => event.type === 'gap' && seen.push({ missed: event.missed }))
    consume(source, ({ payload }) => payload > 0 && seen.push(payload)).catch(() => {})
    await topic.publish(0)
    await until('the first ack', async () => (await group.stats()).ackedTotal === 1)
    return { ...network, topic, seen }
  }

  it('that is cut off gets what its group has kept, and the number of the others', async () => {
    const limits = { maxLength: 2, whenFull: 'dropOldest' } as const
    const { topic, seen, cut, proxy } = await subscribed({ ephemeral: true, limits })
    await cut()
    for (const payload of [1, 2, 3, 4, 5, 6]) await topic.publish(payload)
    await proxy.accept()
    await until('the last message', () => seen.includes(6))
    expect(seen).toEqual([{ missed: 4 }, 5, 6])
  })

  it('that is cut off until its group is gone learns of the gap, and goes on', async () => {
    const { topic, seen, cut, proxy, redis } = await subscribed({ ephemeral: { idleMs: 600_000 } })
    await cut()
    // The test brings each expiry forward. A key without one would stay.
    for (const key of await allKeys(redis)) if ((await redis.pttl(key)) > 0) await redis.pexpire(key, 1)
    await until('the server is empty', async () => (await redis.dbsize()) === 0)
    await topic.publish(1)
    await proxy.accept()
    await until('the gap', () => seen.length > 0)
    await topic.publish(2)
    await until('the message', () => seen.includes(2))
    expect(seen).toEqual([{ missed: undefined }, 2])
  })

  it('whose server loses everything learns of the gap, and goes on', async () => {
    const { topic, seen, redis } = await subscribed({})
    await redis.flushall()
    await until('the gap', () => seen.length > 0)
    await topic.publish(1)
    await until('the message', () => seen.includes(1))
    expect(seen).toEqual([{ missed: undefined }, 1])
  })
})

describe('a requester that is cut off', () => {
  it('gets the reply afterwards', async () => {
    const { near, far, cut, proxy } = await behindProxy()
    const reply = queueOn(far, { ephemeral: true }, 'q').request('a', { timeoutMs: 60_000 })
    const delivery = await queueOn(near, { ephemeral: true }, 'q').receive()
    await cut()
    await delivery?.ack('result')
    await proxy.accept()
    expect(await reply).toBe('result')
  })

  it('names the outage at its timeout', async () => {
    const { far, cut } = await behindProxy()
    await cut()
    const reply = queueOn(far).request('a', { timeoutMs: 1_000 })
    await expect(reply).rejects.toThrow(BackendUnavailableError)
    await expect(reply).rejects.toThrow(/ECONNREFUSED/)
  })
})

it.each([
  {},
  { perKey: {}, rate: { limit: 9, perMs: 60_000 } },
  { ageing: { stepMs: 1 } },
  { ageing: { stepMs: 1 }, perKey: {} },
])('each key of an ephemeral topic has an expiry after each verb, with %o', async (options) => {
  const server = await freshServer()
  const [backend, redis] = [backendOn(server.url), inspect(server)]
  const topic = new Topic('news', { backend, ephemeral: true, ...options })
  const client = new Client(backend, (await topic.group('g')).name)
  const { configure: _, ...verbs } = VERBS
  const publishes = [{}, { key: 'k' }, { ttlMs: 60_000 }, { delayMs: 60_000 }].map(
    (each) => () => topic.publish(1, each),
  )
  for (const verb of [...publishes, ...Object.values(verbs), ...publishes]) {
    await verb(client, client.token())
    for (const key of await allKeys(redis)) expect(await redis.pttl(key), key).toBeGreaterThan(0)
  }
  await topic.removeGroup('g')
  expect(await allKeys(redis)).toEqual(['millrace:{@topic/news}:queue'])
  expect(await redis.pttl('millrace:{@topic/news}:queue')).toBeLessThanOrEqual(300_000)
})

it('a lost queue comes back with its last settings, not with a mix of earlier ones', async () => {
  const server = await freshServer()
  const redis = inspect(server)
  const first = queueOn(backendOn(server.url), { ephemeral: true, ageing: { stepMs: 5 } }, 'q')
  await first.enqueue('a')
  await redis.flushall()
  await queueOn(backendOn(server.url), { ephemeral: true, perKey: { concurrency: 1 } }, 'q').enqueue('b')
  await first.configure({ maxDeliveries: 2 })
  await redis.flushall()
  for (const payload of ['c', 'd']) await first.enqueue(payload, { key: 'k' })
  expect(await first.tryReceive()).toMatchObject({ payload: 'c' })
  expect(await first.tryReceive()).toBeUndefined()
  expect(await redis.hget('millrace:{q}:queue', 'ageing')).toBeOneOf([null, 'null'])
})

it('no key of a lasting group expires after its close', async () => {
  const server = await freshServer()
  const redis = inspect(server)
  const topic = new Topic('news', { backend: backendOn(server.url) })
  await (await topic.group('g')).close()
  expect(await topic.groups()).toEqual(['g'])
  for (const key of await allKeys(redis)) expect(await redis.pttl(key), key).toBe(-1)
})

it('the groups of a topic share its slot in a Cluster without a hashTag', async () => {
  const cluster = await startCluster()
  onTestFinished(() => cluster.stop())
  const backend = backendOn(new Cluster([...cluster.nodes], { lazyConnect: true }))
  const topic = new Topic('{news}', { backend })
  const groups = await Promise.all([...'abcdefgh{}'].map((name) => topic.group(name)))
  await topic.publish('x')
  for (const group of groups) expect(await group.tryTake()).toBe('x')
  expect(await backend.queues()).toEqual(groups.map(({ name }) => name))
})
