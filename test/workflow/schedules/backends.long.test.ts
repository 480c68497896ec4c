/** Schedules on real stores, in real time. The tests have each a store or a prefix of their own. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import { type Backend, LimitError, Queue, Topic, UnsupportedError } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { Schedules } from 'millrace/workflow'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { pause } from '../../support/real-time.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import { range, World } from './world.ts'

ignoreStalls()

const [redis, etcd, cluster, postgres] = await Promise.all([startRedis(), startEtcd(), startCluster(), startPostgres()])
const client = new Cluster([...cluster.nodes], { lazyConnect: true })
afterAll(() => Promise.all([redis.stop(), etcd.stop(), postgres.stop(), cluster.stop()]))
const program = await bundled(new URL('children/alone.ts', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'millrace-schedules-'))

/** Each takes the name of a store, and returns the function that opens it as one more process would. */
const STORES: Record<string, (name: string) => () => Backend> = {
  memory() {
    const backend = memoryBackend()
    return () => backend
  },
  sqlite: (name) => () => sqliteBackend(join(folder, `${name}.db`)),
  redis: (name) => () => redisBackend(`${redis.url}?keyPrefix=${name}:`),
  postgres: (name) => () => postgresBackend(postgres.url, { schema: `s_${name.replaceAll('-', '')}` }),
  etcd: (name) => () => etcdBackend({ hosts: etcd.url, prefix: `${name}/` }),
  cluster: (name) => () => redisBackend(client, { hashTag: name }),
}

function closing(backend: Backend): Backend {
  onTestFinished(() => backend.close())
  return backend
}

const sentBy = (world: World) => world.events.filter((event) => event.type === 'sent')

function expectNoGap(slots: readonly { slotAt: number }[], everyMs: number): void {
  const steps = slots.map(({ slotAt }) => slotAt / everyMs).sort((a, b) => a - b)
  expect(steps).toEqual(range(steps.length, steps[0]))
}

const CASES: Record<string, (open: () => Backend) => Promise<void>> = {
  async 'sends each slot once while three processes set it and work, and none after remove'(open) {
    const worlds = range(3).map(() => new World(open()))
    const [first] = worlds as [World]
    const stops = worlds.map((world) => world.work())
    let payload = 0
    await until('ten slots have come', async () => {
      const options = { everyMs: 40, missed: 'all' } as const
      await Promise.all(worlds.map(({ schedules, queue }) => schedules.set('report', queue, payload++, options)))
      return worlds.flatMap(sentBy).length >= 10
    })
    expect(await first.schedules.keepOnly([])).toEqual(['report'])
    await Promise.all(stops.map((stop) => stop()))
    expectNoGap(worlds.flatMap(sentBy), 40)
    expect(await first.queue.size()).toBe(worlds.flatMap(sentBy).length)
    expect([await first.schedules.list(), worlds.flatMap(({ failures }) => failures)]).toEqual([[], []])
  },

  async 'sends the last of the overdue slots, or all of them, or none, with the new payload'(open) {
    const world = new World(open())
    const policies = [{ missed: 'once' }, { missed: 'all' }, { missed: 'skip', lateMs: 0 }] as const
    const setAll = (payload: string, timing: { everyMs: number }) =>
      Promise.all(
        policies.map((policy) => world.schedules.set(policy.missed, world.queue, payload, { ...timing, ...policy })),
      )
    await setAll('old', { everyMs: 1 })
    await pause(150)
    // From here on there is no slot.
    await setAll('new', { everyMs: 3e12 })
    await pause(5)
    world.work()
    await until('no slot is due', async () => (await world.schedules.list()).every(({ nextAt }) => nextAt === 3e12))
    const messages = await world.take()
    const [once, all, skip] = policies.map(({ missed }) => messages.filter(({ id }) => id.includes(`/${missed}/`)))
    expect([once?.length, skip?.length]).toEqual([1, 0])
    expect(all?.length).toBeGreaterThan(140)
    expectNoGap(all ?? [], 1)
    expect(new Set(messages.map(({ payload }) => payload))).toEqual(new Set(['new']))
    expect(world.failures).toEqual([])
  },

  async 'leaves out slots while the last message has not ended'(open) {
    const world = new World(open())
    await world.schedules.set('report', world.queue, null, { everyMs: 20, overlap: 'skip' })
    new World(open()).work()
    world.work()
    const delivery = await world.queue.receive()
    const [{ nextAt } = { nextAt: 0 }] = await world.schedules.list()
    await until('slots have passed', async () => Number((await world.schedules.list())[0]?.nextAt) > nextAt + 40)
    expect(await world.queue.size()).toBe(0)
    await delivery?.ack()
    await until('the next slot has come', async () => (await world.queue.size()) === 1)
  },

  async 'loses no slot in a small queue, with large payloads'(open) {
    const world = new World(open(), { limits: { maxLength: 2 } })
    await world.schedules.set('report', world.queue, 'x'.repeat(20_000), { everyMs: 5, missed: 'all' })
    await pause(100)
    const stop = world.work()
    await until('the queue is full', () => world.failures.length > 0)
    for (const _ of range(5)) await world.queue.take()
    await stop()
    expect(sentBy(world).length).toBeGreaterThanOrEqual(5)
    expectNoGap(sentBy(world), 5)
  },

  async 'lets a process without the code list schedules and run one, and its reads create nothing'(open) {
    const backend = open()
    const command = new Schedules('shop', { backend })
    expect(await command.list()).toEqual([])
    await expect(command.runNow('report')).rejects.toThrow('the name of an existing schedule')
    expect(await backend.queues()).toEqual([])

    const world = new World(open())
    const codec = {
      name: 'text',
      encode: (text: unknown) => Buffer.from(`${text}`),
      decode: (bytes: Uint8Array) => `${Buffer.from(bytes)}`,
    }
    const queue = new Queue<unknown>('texts', { backend: world.backend, codec, limits: { maxLength: 1 } })
    await world.schedules.set('report', queue, 'text', { everyMs: 3e12 })
    expect(await Schedules.names(backend)).toEqual(['shop'])
    expect(await command.list()).toMatchObject([{ name: 'report', queue: 'texts', nextAt: 3e12 }])
    const { id } = await command.runNow('report')
    await expect(command.runNow('report')).rejects.toThrow('is full')
    const [message] = await world.take(queue)
    expect(message).toMatchObject({ id, payload: 'text' })
    expect(Math.abs(Number(message?.slotAt) - Number(message?.enqueuedAt))).toBeLessThan(60_000)
  },

  async 'lets set take over the timer of a worker that has died'(open) {
    const world = new World(open())
    await world.schedules.set('report', world.queue, 'old', { everyMs: 3e12 })
    const backend = faultyBackend(open())
    const read = backend.inject({ verb: 'read', kind: 'drop-request' })
    const dying = new World(backend, { leaseMs: 200 })
    dying.schedules.work().catch(() => {})
    await read.reached
    for (const verb of ['renew', 'settle', 'claim'] as const)
      backend.inject({ verb, kind: 'fail-request', times: 1e9, error: new Error('dead') })
    await dying.schedules.close({ graceMs: 0 })
    await world.schedules.set('report', world.queue, 'new', { everyMs: 3e12 })
    await world.schedules.runNow('report')
    expect(await world.queue.take()).toBe('new')
  },
}

let stores = 0
function newStore(kind: string): () => Backend {
  stores += 1
  const open = STORES[kind]?.(`s${stores}`) as () => Backend
  return () => closing(open())
}

describe.each(Object.keys(STORES))('a schedule on %s', (kind) => {
  it.each(Object.entries(CASES))('%s', (_, test) => test(newStore(kind)))
})

it.each(['sqlite', 'postgres', 'redis'])('publishes to the groups of a topic on %s', async (kind) => {
  const world = new World(newStore(kind)())
  const topic = new Topic('news', { backend: world.backend })
  const groups = [await topic.group('mail'), await topic.group('audit')]
  await world.schedules.set('report', topic, 'now', { everyMs: 3e12 })
  await world.schedules.runNow('report')
  await world.schedules.set('report', topic, 'slot', { everyMs: 20 })
  world.work()
  for (const group of groups) expect([await group.take(), await group.take()]).toEqual(['now', 'slot'])
})

it('refuses a payload on etcd that would not fit into one transaction with its timer, and sends one that fits', async () => {
  const world = new World(newStore('etcd')())
  const set = (length: number) =>
    world.schedules.set('report', world.queue, 'x'.repeat(length), { everyMs: 200, missed: 'all' })
  await expect(set(520_000)).rejects.toThrow(LimitError)
  await set(500_000)
  world.work()
  expect(await world.queue.take()).toHaveLength(500_000)
})

it('is refused on a Redis Cluster without a hashTag', () => {
  const open = () => new Schedules('shop', { backend: closing(redisBackend(client)) })
  expect(open).toThrow(UnsupportedError)
  expect(open).toThrow('give the backend a hashTag')
})

it('keeps a process alive that has nothing else to do, until close', async () => {
  const child = new Child<string>(program)
  await child.end()
  expect(child.said).toEqual(['sent', 'sent', 'ClosedError'])
})
