/** A server that loses data, or sends invalid replies. */

import type { Queue } from 'millrace'
import { BackendUnavailableError, QueueFullError } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import type { Claim } from '../../../src/contract/driver/driver.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import {
  allKeys,
  backendOn,
  Client,
  failureOf,
  freshServer,
  inspect,
  queueOn,
  timeOf,
  untilLater,
} from '../../support/sources/redis/harness.ts'
import { startLiar } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { tick, withoutTimers } from '../../support/wait.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

describe('a server that has lost everything', () => {
  it('gives no second owner to a claim: the first ack is stale', async () => {
    const fresh = await freshServer()
    const [one, other] = [new Client(backendOn(fresh.url), 'q'), new Client(backendOn(fresh.url), 'q')]
    await one.enqueue('a')
    const lost = await one.one()
    await inspect(fresh).flushall()
    await other.enqueue('a')
    const live = await other.one()
    expect(live.fence).toBeGreaterThan(lost.fence)
    expect(await one.ack(lost)).toEqual(['stale'])
    expect(await other.ack(live)).toEqual(['acked'])
  })

  it('gets the settings of an open queue again, which goes on with them', async () => {
    const fresh = await freshServer()
    const options = { limits: { maxLength: 2 }, ageing: { stepMs: 1_000_000 }, maxDeliveries: 1 }
    const queue = queueOn(backendOn(fresh.url), options, 'q')
    await queue.enqueue('a')
    await inspect(fresh).flushall()
    await queue.enqueueAll([{ payload: 'late', priority: 1 }, { payload: 'early' }])
    await expect(queue.enqueue('c')).rejects.toThrow(QueueFullError)
    const delivery = await queue.receive()
    expect(delivery?.payload).toBe('early')
    await delivery?.fail(new Error('no'))
    expect(await queue.stats()).toMatchObject({ ready: 1, dead: 1 })
    const stored = await new Client(backendOn(fresh.url), 'q').driver.settings({})
    expect(stored).toMatchObject({ maxDeliveries: 1, ageing: { stepMs: 1_000_000 }, limits: { maxLength: 2 } })
  })

  it('stores requests in the order of the calls when it has lost its scripts', async () => {
    const queue = queueOn(backendOn(server.url))
    await queue.stats()
    const redis = inspect(server)
    const ids = Array.from({ length: 500 }, (_, index) => `m${index}`)
    const calls: Promise<unknown>[] = []
    for (const [index, id] of ids.entries()) {
      calls.push(queue.enqueue(id, { id }))
      if (index % 7 === 0) calls.push(redis.script('FLUSH'))
      // Some calls begin between the first and the last answer that the script is unknown.
      if (index % 3 > 0) await tick()
    }
    await Promise.all(calls)
    expect(await new Client(backendOn(server.url), queue.name).drain()).toEqual(ids)
  })
})

describe('a server that has evicted keys', () => {
  const KEYS = ['messages', 'ready', 'claimed', 'delayed', 'expiring', 'dead', 'arrivals', 'notes', 'queue'] as const
  const DUE_MS = 100

  it.each(KEYS)('may have lost the %s of a queue, which goes on', async (key) => {
    const fresh = await freshServer()
    const redis = inspect(fresh)
    const queue = new Client(backendOn(fresh.url), 'q')
    const limits = {
      maxLength: 20,
      maxBytes: 200,
      maxPayloadBytes: 100,
      whenFull: 'dropOldest',
      maxClaimed: null,
    } as const
    await queue.driver.settings({ ageing: { stepMs: 1_000, cap: 9 }, limits })
    await queue.enqueue('dead', 'short', 'claimed', 'ready')
    const [dead, short, claimed] = await queue.claim(3, { leaseMs: 60_000 })
    await queue.deadLetter(dead as Claim)
    await queue.driver.renew([
      { id: 'short', token: short?.token ?? '', leaseMs: DUE_MS, progress: Buffer.from('half') },
    ])
    // Only a later call moves these, so their keys are there on any machine.
    await queue.enqueue({ id: 'late', delayMs: DUE_MS }, { id: 'mortal', ttlMs: DUE_MS })
    expect(await redis.del(`millrace:{q}:${key}`)).toBe(1)
    await untilLater(redis, DUE_MS)
    await queue.enqueue('new')
    const driver = queue.driver
    for (const state of ['ready', 'delayed', 'claimed'] as const) await driver.list(state, { limit: 9 })
    await driver.deadLetters({ limit: 9 })
    await driver.settle([{ ...(claimed as Claim), kind: 'release', delivered: true }], queue.token())
    await driver.configure({ ageing: null })
    expect(await queue.drain()).toContain('new')
    await driver.purge(['ready', 'delayed', 'claimed', 'dead'], 100, queue.token())
    expect(await queue.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })
    expect(
      await queue.enqueue({ id: 'large', bytes: Buffer.alloc(100) }, { id: 'larger', bytes: Buffer.alloc(100) }),
    ).toEqual(['enqueued', 'enqueued'])
  })

  it('delivers the message after the lost ones at once, and counts those', async () => {
    const backend = backendOn(server.url)
    const client = new Client(backend)
    const gone = Array.from({ length: 100 }, (_, index) => `gone${index}`)
    await client.enqueue(...gone, 'here')
    await inspect(server).hdel(`millrace:{${client.name}}:messages`, ...gone)
    const queue = queueOn(backend, { leaseMs: 2_000 }, client.name)
    await queue.size()
    expect((await withoutTimers(() => queue.receive()))?.id).toBe('here')
    await expect.poll(async () => (await client.statsAfterSweep()).droppedTotal).toBe(100)
  })

  it('accepts the id of a lost message again', async () => {
    const queue = new Client(backendOn(server.url))
    await queue.enqueue('a', 'b')
    await inspect(server).del(`millrace:{${queue.name}}:messages`)
    expect(await queue.enqueue('a')).toEqual(['enqueued'])
    await queue.ack(await queue.one())
    expect(await queue.claim(9, { leaseMs: 50 })).toEqual([])
    await expect.poll(async () => (await queue.statsAfterSweep()).claimed).toBe(0)
    expect(await queue.enqueue('c')).toEqual(['enqueued'])
    expect(await queue.drain()).toEqual(['c'])
  })
})

describe('an invalid reply to the script', () => {
  it.each(['$-1', '+OK', '*0', '*1\r\n:7', '*1\r\n*1\r\n:7', ':7'])(
    'is an error that names the request, which is then repeated: %j',
    async (reply) => {
      const liar = await startLiar(server.port)
      onTestFinished(() => liar.stop())
      const client = new Client(backendOn(liar.url))
      await client.driver.settings({})
      liar.lie(reply, 1)
      const error = await failureOf(() => client.claim())
      expect(error).toBeInstanceOf(BackendUnavailableError)
      expect(error.message).toContain('claim')
      const queue = queueOn(backendOn(liar.url))
      await queue.stats()
      liar.lie(reply, 1)
      expect((await queue.enqueue('a', { id: 'a' })).status).toBe('enqueued')
      // Only the repeat can tell that this one stores nothing.
      liar.lie(reply, 1)
      expect((await queue.enqueue('again', { id: 'a' })).status).toBe('duplicate')
      liar.lie(reply, 1)
      const delivery = await queue.receive()
      expect(delivery).toMatchObject({ payload: 'a', attempt: 1, deliveryCount: 1 })
      liar.lie(reply, 1)
      expect(await delivery?.ack()).toBe('settled')
      expect(await queue.stats()).toMatchObject({ enqueuedTotal: 1, ackedTotal: 1 })
    },
  )
})

describe('a closing client', () => {
  it('waits for the answer to an enqueue that it has sent', async () => {
    const queue = queueOn(backendOn((await freshServer()).url))
    await queue.size()
    const [enqueued] = await withoutTimers(() => Promise.all([queue.enqueue('a'), queue.close()]))
    expect(enqueued.status).toBe('enqueued')
  })

  it.each([
    ['a pause', (queue: Queue<string>) => queue.pause()],
    ['a longer retention', (queue: Queue<string>) => queue.configure({ retention: { outcomesMs: 86_400_000 } })],
  ])('lets no keys expire that a later client keeps by %s', async (_, change) => {
    const fresh = await freshServer()
    const first = queueOn(backendOn(fresh.url), {}, 'q')
    await first.enqueue('a')
    await first.take()
    await first.close()
    const redis = inspect(fresh)
    const expiries = async () => Promise.all((await allKeys(redis)).map((key) => redis.pttl(key)))
    await expect.poll(expiries).not.toContain(-1)
    await change(queueOn(backendOn(fresh.url), {}, 'q'))
    expect(await expiries()).toEqual([-1, -1, -1])
  })

  it('leaves few keys of an empty queue, which expire unless the queue is used again', async () => {
    const fresh = await freshServer()
    const redis = inspect(fresh)
    const usedAt = await timeOf(redis)
    for (let index = 0; index < 30; index += 1) {
      const queue = queueOn(backendOn(fresh.url), {}, `q${index % 15}`)
      await queue.enqueue('a')
      await (await queue.receive())?.ack()
      await queue.close()
    }
    const keys = await allKeys(redis)
    expect(keys).toHaveLength(45)
    const expiries = await Promise.all(keys.map((key) => redis.pttl(key)))
    expect(Math.min(...expiries)).toBeGreaterThan(3_600_000 - ((await timeOf(redis)) - usedAt) - 1_000)
    // Outcomes stay for an hour, and settings for a month.
    expect(expiries.filter((ms) => ms <= 3_601_000)).toHaveLength(30)
    expect(Math.max(...expiries)).toBeLessThanOrEqual(30 * 24 * 3_600_000)
    const used = queueOn(backendOn(fresh.url), {}, 'q0')
    await used.enqueue('kept')
    await used.close()
    for (const key of keys.filter((each) => each.includes('{q0}'))) expect(await redis.pttl(key)).toBe(-1)
  })
})
