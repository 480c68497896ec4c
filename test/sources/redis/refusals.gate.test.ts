/** Redis undoes no write of a script that fails. So whatever a server may refuse must not leave a step half done. */
import type { Redis } from 'ioredis'
import { BackendError, InvalidOptionError, Topic } from 'millrace'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { allKeys, backendOn, Client, failureOf, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { tour } from './tour.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())
beforeEach(async () => void (await server.command('FLUSHALL')))

const USER_URL = `redis://u:p@127.0.0.1:${server.port}`
/** Redis 6.2 cannot tell a script what its user may do. */
const CHECKS_ACCESS = (await server.command('EVAL', 'return redis.acl_check_cmd and 1 or 0', 0)) === 1

async function allow(...rules: string[]): Promise<void> {
  await server.command('ACL', 'SETUSER', 'u', 'reset', 'on', '>p', 'resetchannels', ...rules)
}

async function dumped(redis: Redis): Promise<unknown[]> {
  return Promise.all((await allKeys(redis)).map(async (key) => [key, await redis.dumpBuffer(key)]))
}

describe('a user with all commands and keys, but no channels', () => {
  beforeEach(() => allow('~*', '+@all'))

  it('gets the right answer from each verb, although consumers wait for hints', async () => {
    const backend = backendOn(USER_URL)
    const warnings: string[] = []
    backend.open('listener', { close: async () => {}, warn: (code) => warnings.push(code) > 0 })
    const [one, two] = [new Client(backend), new Client(backend)]
    await Promise.all([one.claim(), two.claim()])
    await tour(one, two)
    expect([conserved(await one.stats()), conserved(await two.stats())]).toEqual([true, true])
    expect(warnings).toEqual(['MILLRACE_REDIS_NO_HINTS'])
  })

  it('gets a claim back when its lease has ended', async () => {
    const queue = new Client(backendOn(USER_URL))
    await queue.enqueue('a')
    expect(await queue.claim(2, { leaseMs: 20 })).toHaveLength(1)
    await expect.poll(() => queue.claim()).toMatchObject([{ id: 'a', attempt: 2 }])
  })

  it('can answer a request, publish, and remove a group', async () => {
    const topic = new Topic('news', { backend: backendOn(USER_URL), onWarning: () => {} })
    const group = new Client(backendOn(USER_URL), (await topic.group('mail')).name)
    await group.claim()
    await topic.publish('a')
    await group.enqueue('@request/60000/x')
    expect(await group.drain()).toHaveLength(2)
    expect(await group.driver.outcome('@request/60000/x', false)).toEqual({ state: 'done' })
    expect(await topic.removeGroup('mail')).toBe(true)
  })
})

describe.runIf(CHECKS_ACCESS)('a user who lacks a part of the access list', () => {
  const DECLARED = [
    'queue',
    'messages',
    'ready',
    'claimed',
    'ended',
    'delayed',
    'expiring',
    'dead',
    'notes',
    'arrivals',
    'retries',
    'failed',
    'q',
  ]

  it.each([
    ['commands', ['~*', '+@all', '-rpush', '-lset'], 'lacks +lset +rpush'],
    [
      'the keys that no call declares',
      ['+@all', ...DECLARED.map((key) => `~millrace:{q}:${key}`)],
      'lacks the key millrace:{q}:',
    ],
  ])('is refused before the first write, and learns what it lacks: %s', async (_, rules, text) => {
    await new Client(backendOn(server.url), 'q').enqueue('a')
    await allow('&*', ...rules)
    const redis = inspect(server)
    const before = await dumped(redis)
    const queue = new Client(backendOn(USER_URL), 'q')
    for (const act of [() => queue.enqueue('b'), () => queue.claim()]) {
      const error = await failureOf(act)
      expect(error).toBeInstanceOf(BackendError)
      expect(error.message).toContain(text)
    }
    expect(await dumped(redis)).toEqual(before)
  })

  it('publishes to no group if the keys of one are forbidden', async () => {
    const topic = new Topic('news', { backend: backendOn(server.url) })
    const [first] = [await topic.group('a'), await topic.group('b')]
    await allow('&*', '+@all', '~millrace:{@topic/news}:*', '~millrace:{@topic/news}/a:*')
    const error = await failureOf(() => new Client(backendOn(USER_URL), '@topic/news').enqueue('x'))
    expect(error.message).toContain('lacks the key millrace:{@topic/news}/b:queue')
    expect(await first.stats()).toMatchObject({ ready: 0, enqueuedTotal: 0 })
  })

  it('is refused before the first write from the second call on, if it loses a command while it runs', async () => {
    await allow('~*', '&*', '+@all')
    const queue = new Client(backendOn(USER_URL))
    await queue.enqueue('a', 'b')
    const [a, b] = [await queue.one(), await queue.one()]
    await server.command('ACL', 'SETUSER', 'u', '-rpush')
    await expect(queue.ack(a)).rejects.toThrow(BackendError)
    await expect(queue.ack(b)).rejects.toThrow('lacks +rpush')
    await server.command('ACL', 'SETUSER', 'u', '+rpush')
    expect(await queue.ack(b)).toEqual(['acked'])
    expect(await queue.stats()).toMatchObject({ enqueuedTotal: 2, ackedTotal: 2, claimed: 0 })
  })
})

describe('a key of the queue that holds another type', () => {
  it.each(['ready', 'claimed', 'ended', 'dead', 'notes'])('is named before the first write: %s', async (suffix) => {
    const redis = inspect(server)
    await redis.set(`millrace:{q}:${suffix}`, 'theirs')
    const error = await failureOf(() => queueOn(backendOn(server.url), {}, 'q').enqueue('a'))
    expect(error).toBeInstanceOf(BackendError)
    expect(error.message).toMatch(new RegExp(`:${suffix}.*WRONGTYPE`))
    expect(await allKeys(redis)).toEqual([`millrace:{q}:${suffix}`])
  })

  it('loses no message if it appears while the queue is open', async () => {
    const redis = inspect(server)
    const queue = new Client(backendOn(server.url), 'q')
    await queue.enqueue('a')
    await redis.set('millrace:{q}:claimed', 'theirs')
    await expect(queue.claim()).rejects.toThrow('WRONGTYPE')
    await redis.del('millrace:{q}:claimed')
    expect(await queue.drain()).toEqual(['a'])
    await redis.set('millrace:{q}:ready', 'theirs')
    await expect(queue.enqueue('b')).rejects.toThrow('WRONGTYPE')
    await redis.del('millrace:{q}:ready')
    expect(await queue.enqueue('b')).toEqual(['enqueued'])
  })

  it('refuses a forward to that queue, and the claim stays live', async () => {
    const queue = new Client(backendOn(server.url))
    await queue.enqueue('a')
    const { id, token } = await queue.one()
    await inspect(server).set('millrace:{to}:ready', 'theirs')
    const carry = [{ queue: 'to', message: message({ id: 'b' }) }]
    expect(await queue.settle({ kind: 'ack', id, token, carry })).toEqual(['refused'])
    expect(await queue.ack({ id, token })).toEqual(['acked'])
  })
})

describe('an odd argument', () => {
  it.each(['e:x', '.:x', '1e+999:x', '+:'])('spoils no other step of its call: the cursor %j', async (after) => {
    const queue = new Client(backendOn(server.url))
    await queue.enqueue('a')
    const [claims, error] = await Promise.all([
      queue.claim(),
      failureOf(() => queue.driver.list('ready', { limit: 1, after })),
    ])
    expect(error).toBeInstanceOf(InvalidOptionError)
    expect(await queue.ack(...claims)).toEqual(['acked'])
  })

  it('raises no error in the script: half of a surrogate pair', async () => {
    const queue = new Client(backendOn(server.url))
    await queue.driver.configure({ codec: 'half \ud800' })
    await queue.enqueue('a', { id: 'b', headers: { h: '\ud800' } })
    const [a, b] = [await queue.one({ leavesProcess: true, consumer: '\udc00' }), await queue.one()]
    expect(b.headers).toEqual({ h: '\ud800' })
    expect(await queue.settle({ id: 'a', token: a.token, kind: 'dead-letter', reason: 'x\ud800' })).toEqual(['dead'])
    expect(await queue.driver.outcome('a', false)).toEqual({ state: 'dead', reason: 'x\ufffd' })
  })

  it('raises no error in the script: a request with a timeout that Redis cannot hold', async () => {
    const queue = new Client(backendOn(server.url))
    await queue.enqueue(`@request/${'9'.repeat(20)}/x`)
    expect(await queue.ack(await queue.one())).toEqual(['acked'])
  })
})
