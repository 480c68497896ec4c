import type { Redis } from 'ioredis'
import { type Backend, Queue, Topic } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { allKeys, backendOn, Client, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { tour, tourOfLimits } from './tour.ts'

ignoreStalls()

/** All commands of the script, of this library, and of the client when it connects. */
const COMMANDS = [
  ...[
    'eval',
    'evalsha',
    'subscribe',
    'unsubscribe',
    'ping',
    'publish',
    'time',
    'exists',
    'unlink',
    'pexpire',
    'persist',
  ],
  ...['hget', 'hset', 'hmget', 'hdel', 'hincrby', 'hkeys', 'hlen', 'hscan'],
  ...['rpush', 'lpop', 'llen', 'lrange', 'lpos', 'lset'],
  ...['zadd', 'zrem', 'zrange', 'zrangebyscore', 'zcard', 'zscore', 'zmscore', 'zrank', 'zremrangebyrank'],
  ...['zlexcount', 'zrangebylex', 'zremrangebylex'],
  ...['pexpireat', 'zremrangebyscore', 'get', 'set'],
]

interface Seen {
  readonly name: string
  readonly args: readonly string[]
  readonly isScript: boolean
}

/** Records all commands that the server runs from now on. */
async function monitor(redis: Redis): Promise<Seen[]> {
  const seen: Seen[] = []
  const listener = await redis.monitor()
  onTestFinished(() => listener.disconnect())
  listener.on('monitor', (_, [name, ...args]: string[], source: string) => {
    seen.push({ name: String(name).toLowerCase(), args, isScript: source === 'lua' })
  })
  return seen
}

interface Touched {
  readonly name: string
  readonly key: string
  readonly isDeclared: boolean
}

/** Returns each key or channel that a script uses, and whether the call declared it. */
function touchedIn(seen: readonly Seen[]): Touched[] {
  let declared = new Set<string>()
  return seen.flatMap(({ name, args, isScript }) => {
    if (name === 'evalsha' || name === 'eval') declared = new Set(args.slice(2, 2 + Number(args[1])))
    if (!isScript || name === 'time') return []
    const keys = name === 'unlink' || name === 'exists' ? args : args.slice(0, 1)
    return keys.map((key) => ({ name, key, isDeclared: declared.has(key) }))
  })
}

async function bothOn(backend: Backend): Promise<[Client, Client]> {
  return [new Client(backend, 'one'), new Client(backend, 'two')]
}

async function snapshot(redis: Redis, pattern: string): Promise<[string, string | null][]> {
  const keys = (await redis.keys(pattern)).toSorted()
  return Promise.all(keys.map(async (key) => [key, (await redis.dumpBuffer(key))?.toString('hex') ?? null]))
}

describe('the script', () => {
  it('uses only keys that were declared for it, all of them with the prefix', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const seen = await monitor(redis)
    await tour(...(await bothOn(backendOn(server.url))))
    await redis.ping()
    await expect.poll(() => seen.at(-1)?.name).toBe('ping')
    const touched = touchedIn(seen)
    expect(touched.length).toBeGreaterThan(100)
    for (const { name, key, isDeclared } of touched) {
      expect(COMMANDS).toContain(name)
      if (name === 'publish') expect(key).toMatch(/^millrace:\{\w+\}:hints$/)
      else expect([name, key, isDeclared]).toEqual([name, key, true])
    }
    for (const key of await allKeys(redis)) expect(key).toMatch(/^millrace:\{(one|two)\}:/)
  })

  it('uses more keys for limits on claims, in the slot of the queue', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const seen = await monitor(redis)
    await tourOfLimits(new Client(backendOn(server.url), 'one'))
    await redis.ping()
    await expect.poll(() => seen.at(-1)?.name).toBe('ping')
    const touched = touchedIn(seen)
    for (const { name } of touched) expect(COMMANDS).toContain(name)
    const others = touched.filter(({ name, isDeclared }) => name !== 'publish' && !isDeclared)
    expect([...new Set(others.map(({ key }) => key))].toSorted()).toEqual(
      ['backlogs', 'deferred', 'keyed', 'lines', 'open', 'opening', 'outages', 'paused', 'starts', 'untried'].map(
        (name) => `millrace:{one}:${name}`,
      ),
    )
  })

  it('does not touch the keys of others, not even similar ones', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    for (const key of [
      'q',
      '{one}:queue',
      'millrace',
      'millrace:{on}:queue',
      'xmillrace:{one}:queue',
      'app:millrace:{one}:queue',
    ])
      await redis.hset(key, 'format', 7, 'enqueued', 3)
    await redis.zadd('millrace:{one}:ready:', 1, 'mine')
    await redis.set('millrace:{one}:queues', 'mine')
    const theirs = (await snapshot(redis, '*')).map(([key]) => key)
    const before = await snapshot(redis, '*')
    await tour(...(await bothOn(backendOn(server.url))))
    expect((await snapshot(redis, '*')).filter(([key]) => theirs.includes(key))).toEqual(before)
  })

  it('works for a user who may only use our keys, channels and commands', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    const allowed = COMMANDS.map((name) => `+${name}`)
    await redis.acl('SETUSER', 'u', 'on', '>p', 'resetkeys', 'resetchannels', '~millrace:*', '&millrace:*', ...allowed)
    const target = `redis://u:p@127.0.0.1:${server.port}`
    await tour(...(await bothOn(backendOn(target))))
    await tourOfLimits(new Client(backendOn(target), 'limited'))
    const topic = new Topic('news', { backend: backendOn(target), ephemeral: true })
    const group = await topic.group('g')
    await Promise.all([group.request('a'), group.receive().then((delivery) => delivery?.ack()), topic.groups()])
    await topic.publish('b')
    await topic.removeGroup('g')
    await new Client(backendOn(target), 'three').expectHintAfter(() =>
      queueOn(backendOn(target), {}, 'three').enqueue('x'),
    )
    const denied = (await redis.acl('LOG')) as unknown[][]
    // The client checks with INFO whether the server is ready, and we read its version. Both work without it.
    expect(denied.map((entry) => String(entry[7])).filter((what) => !/^(info|client)/.test(what))).toEqual([])
    expect(warn.mock.calls.filter(([text]) => !String(text).includes('INFO command fails'))).toEqual([])
  })
})

describe('the keys on the server', () => {
  it('have no expiry', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const [one, two] = await bothOn(backendOn(server.url))
    await tour(one, two)
    await one.enqueue('a', { id: 'b', delayMs: 100_000, ttlMs: 100_000 }, { id: 'c', ttlMs: 100_000 }, 'd')
    const [claim] = await one.claim(2)
    if (claim) await one.deadLetter(claim)
    const keys = await allKeys(redis)
    expect(await Promise.all(keys.map((key) => redis.pttl(key)))).toEqual(keys.map(() => -1))
  })

  it('get no expiry from the close of a driver that has only read the queue', async () => {
    const server = await freshServer()
    const backend = backendOn(server.url)
    await new Client(backend, 'q').driver.settings({ codec: 'json' })
    const reader = new Client(backend, 'q').driver
    await reader.settings({})
    await reader.close()
    expect(await inspect(server).pttl('millrace:{q}:queue')).toBe(-1)
  })

  it('are only the totals and the outcomes when everything is done, purged and closed', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const backend = redisBackend(server.url)
    const queue = new Queue<string>('q', { backend, retention: { outcomesMs: 3_600_000, maxOutcomes: 2 } })
    for (const payload of ['a', 'b', 'c', 'd', 'e', 'f']) await queue.enqueue(payload, { id: payload })
    await queue.enqueue('later', { delayMs: 100_000, ttlMs: 100_000 })
    for (let index = 0; index < 3; index += 1) await (await queue.tryReceive())?.ack()
    await (await queue.tryReceive())?.deadLetter('bad')
    await queue.tryReceive()
    await queue.purge({ state: ['ready', 'delayed', 'claimed', 'dead'] })
    await queue.close({ graceMs: 0 })
    await backend.close()
    expect(await allKeys(redis)).toEqual(['ended', 'messages', 'queue'].map((name) => `millrace:{q}:${name}`))
    expect(await redis.hkeys('millrace:{q}:messages')).toHaveLength(2)
  })
})
