/** Servers that lack commands or forbid them, and clients with options of their own. */
import { readFileSync } from 'node:fs'
import { Cluster, Redis } from 'ioredis'
import { Cluster as Cluster5, Redis as Redis5 } from 'ioredis5'
import { InvalidOptionError } from 'millrace'
import { type RedisTarget, redisBackend } from 'millrace/redis'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { eventsOf } from '../../../support/events.ts'
import { startCluster } from '../../../support/servers/redis-cluster.ts'
import { startSentinel } from '../../../support/servers/redis-sentinel.ts'
import { backendOn, Client, freshServer, queueOn } from '../../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { tour } from '../tour.ts'

ignoreStalls()

const VERSIONS = [
  [6, Redis, Cluster],
  [5, Redis5 as unknown as typeof Redis, Cluster5 as unknown as typeof Cluster],
] as const

/** Moves messages through all states, waits for a hint, and expects that the client prints nothing. */
async function expectToWork(target: RedisTarget): Promise<void> {
  const printed = [vi.spyOn(console, 'warn'), vi.spyOn(console, 'error')]
  const backend = backendOn(target, { hashTag: crypto.randomUUID() })
  await tour(new Client(backend, 'one'), new Client(backend, 'two'))
  await new Client(backend, 'three').expectHintAfter(() => queueOn(backend, {}, 'three').enqueue('x'))
  expect(printed.flatMap(({ mock }) => mock.calls)).toEqual([])
}

describe.each(VERSIONS)('on ioredis %i', (_, Client) => {
  it('a server without INFO, CLIENT and HELLO works', async () => {
    const config = ['INFO', 'CLIENT', 'HELLO'].map((name) => `rename-command ${name} ""\n`).join('')
    const server = await freshServer({ config })
    await expectToWork(new Client(server.url, { lazyConnect: true }))
  })

  it('the access list of the manual works', async () => {
    const manual = readFileSync(new URL('../../../../docs/manual/redis.md', import.meta.url), 'utf8')
    const rules = /^~millrace:\*[^`]*/m.exec(manual)?.[0].trim().split(/\s+/) ?? []
    const server = await freshServer()
    await server.command('ACL', 'SETUSER', 'u', 'reset', 'resetchannels', 'on', '>p', ...rules)
    await expectToWork(new Client(server.url, { username: 'u', password: 'p', lazyConnect: true }))
  })
})

describe('a user who may not subscribe', () => {
  it('gets one warning and no outage, and the poll finds the messages', async () => {
    const server = await freshServer()
    await server.command('ACL', 'SETUSER', 'u', 'on', '>p', '~*', '&*', '+@all', '-subscribe')
    const backend = backendOn(`redis://u:p@127.0.0.1:${server.port}`)
    const codes: string[] = []
    const source = queueOn(backend, { onWarning: ({ code }) => codes.push(code) }, 'q').source()
    const events = eventsOf(source)
    const next = source[Symbol.asyncIterator]().next()
    await until('it has tried to subscribe', () => codes.length > 0)
    await queueOn(backend, {}, 'q').enqueue('a')
    expect((await next).value?.payload).toBe('a')
    expect(codes).toEqual(['MILLRACE_REDIS_NO_HINTS'])
    expect(events.filter(({ type }) => type === 'reconnecting')).toEqual([])
  })
})

/** Each of these would change the replies, or make every call fail. */
const ODD = {
  lazyConnect: true,
  stringNumbers: true,
  protocol: 3,
  replyMapping: 'resp3',
  monitor: true,
  readOnly: true,
  role: 'slave',
  enableAutoPipelining: true,
  commandTimeout: 1,
  socketTimeout: 1,
  sentinelCommandTimeout: 1,
  connectTimeout: 1,
  scripts: { subscribe: { lua: 'return 1', numberOfKeys: 0 } },
  himportFieldsets: [{ name: 'theirs', fields: ['a'] }],
} as object

describe('the options of a client change nothing', async () => {
  const [sentinel, cluster] = await Promise.all([startSentinel(), startCluster()])
  afterAll(() => Promise.all([sentinel.stop(), cluster.stop()]))

  it('in a URL', () => expectToWork(`${sentinel.master.url}?stringNumbers=true&monitor=true&socketTimeout=1`))

  describe.each(VERSIONS)('on ioredis %i', (_, Client, ClusterClient) => {
    it('for one server', () => expectToWork(new Client(sentinel.master.url, ODD)))

    it('behind Sentinel', () => expectToWork(new Client({ ...sentinel.options, ...ODD })))

    it('in a cluster', () => {
      const odd = { scaleReads: 'slave', maxRedirections: 0, slotsRefreshTimeout: 1, shardedSubscribers: true } as const
      return expectToWork(new ClusterClient([...cluster.nodes], { ...odd, lazyConnect: true, redisOptions: ODD }))
    })
  })
})

it('options that ioredis refuses are refused at once, with its reason', () => {
  const make = () => redisBackend({ sentinels: [{ host: '127.0.0.1', port: 1 }] })
  expect(make).toThrow(InvalidOptionError)
  expect(make).toThrow('name of master')
})
