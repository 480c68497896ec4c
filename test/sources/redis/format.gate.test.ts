import { StoreVersionError } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, failureOf, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { VERBS } from './tour.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

/** Changes the format version, which is the first byte of the state. */
async function setVersion(redis: ReturnType<typeof inspect>, queue: string, version = 99): Promise<void> {
  const state = (await redis.hgetBuffer(`millrace:{${queue}}:queue`, 'state')) as Buffer
  state[0] = version
  await redis.hset(`millrace:{${queue}}:queue`, 'state', state)
}

/** Makes a queue with messages in every state, in the format of a newer version of this library. */
async function newerQueue(url: string, redis: ReturnType<typeof inspect>): Promise<Client> {
  const queue = new Client(backendOn(url))
  await queue.enqueue('a', 'b', 'c', { id: 'later', delayMs: 1, ttlMs: 2 })
  const [, b] = await queue.claim(2, { leaseMs: 1 })
  if (b) await queue.deadLetter(b)
  await setVersion(redis, queue.name)
  return queue
}

async function dumped(redis: ReturnType<typeof inspect>): Promise<unknown[]> {
  const keys = (await redis.keys('*')).toSorted()
  return Promise.all(keys.map(async (key) => [key, await redis.dumpBuffer(key), await redis.pttl(key)]))
}

describe('a queue that another version has written', () => {
  it.each(Object.keys(VERBS))('is refused by %s and not changed', async (verb) => {
    const redis = inspect(server)
    await redis.flushall()
    const queue = await newerQueue(server.url, redis)
    const before = await dumped(redis)
    const error = await failureOf(() => VERBS[verb]?.(queue, queue.token()))
    expect(error).toBeInstanceOf(StoreVersionError)
    expect(error).toMatchObject({ code: 'ERR_MILLRACE_STORE_VERSION', version: 99, supported: 6 })
    expect(await dumped(redis)).toEqual(before)
  })

  it.each([1, 99])('gets no message from a forward, whose claim stays live (version %i)', async (version) => {
    const redis = inspect(server)
    await redis.flushall()
    const to = await newerQueue(server.url, redis)
    await setVersion(redis, to.name, version)
    const from = new Client(backendOn(server.url))
    await from.enqueue('x')
    const { id, token } = await from.one()
    const before = (await dumped(redis)).filter((each) => String((each as [string])[0]).includes(`{${to.name}}`))
    const message = { id: 'carried', bytes: Buffer.from('1'), priority: 0, delayMs: 0 }
    const command = { kind: 'ack', id, token, carry: [{ queue: to.name, message }] } as const
    const [result] = await from.driver.settle([command], from.token())
    expect(result?.state).toBe('refused')
    expect(result?.error).toBeInstanceOf(StoreVersionError)
    const after = (await dumped(redis)).filter((each) => String((each as [string])[0]).includes(`{${to.name}}`))
    expect(after).toEqual(before)
    expect(await from.ack({ id, token })).toEqual(['acked'])
  })

  it('ends a source with an error, and makes every call of an open queue reject', async () => {
    const fresh = await freshServer()
    const redis = inspect(fresh)
    await new Client(backendOn(fresh.url), 'q').enqueue('a')
    await setVersion(redis, 'q')
    const before = await dumped(redis)
    const queue = queueOn(backendOn(fresh.url), {}, 'q')
    for (const act of [() => queue.enqueue('a'), () => queue.stats(), () => queue.tryReceive(), () => queue.purge()])
      expect(await failureOf(act)).toBeInstanceOf(StoreVersionError)
    const source = queue.source()
    const events = eventsOf(source)
    const error = await new Promise((resolve) => source.subscribe({ error: resolve }))
    expect(error).toBeInstanceOf(StoreVersionError)
    expect(events.map(({ type }) => type)).not.toContain('claimed')
    expect(await dumped(redis)).toEqual(before)
  })
})
