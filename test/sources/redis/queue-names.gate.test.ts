import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const CACHE = 'millrace:names'

/** A process of an earlier release makes a queue, and registers it nowhere. */
async function makeUnregistered(name: string, format: 1 | 5): Promise<void> {
  if (format === 1) await server.command('HSET', `millrace:{${name}}:q`, 'format', 1)
  else await server.command('COPY', 'millrace:{first}:queue', `millrace:{${name}}:queue`)
}

async function scansOf(work: () => Promise<unknown>): Promise<number> {
  await server.command('CONFIG', 'RESETSTAT')
  await work()
  return Number(/cmdstat_scan:calls=(\d+)/.exec(String(await server.command('INFO', 'commandstats')))?.[1] ?? 0)
}

beforeEach(async () => {
  await server.command('FLUSHALL')
  await queueOn(backendOn(server.url), {}, 'first').enqueue('a')
})

it('the names of the queues in a small database are exact, and leave no key', async () => {
  const backend = backendOn(server.url)
  expect(await backend.queues()).toEqual(['first'])
  await makeUnregistered('released', 5)
  expect(await backend.queues()).toEqual(['first', 'released'])
  expect(await server.command('EXISTS', CACHE)).toBe(0)
})

describe('the names of the queues in a database full of other keys', () => {
  beforeEach(async () => {
    await server.command('EVAL', `for i = 1, 12000 do redis.call('SET', 'theirs:' .. i, i) end`, 0)
  })

  it('cost one scan for all processes, and show the queues that come and go after it', async () => {
    await makeUnregistered('old', 1)
    await makeUnregistered('released', 5)
    expect(await backendOn(server.url).queues()).toEqual(['first', 'old', 'released'])
    await queueOn(backendOn(server.url), {}, 'new').enqueue('a')
    await server.command('DEL', 'millrace:{released}:queue')
    const list = async () => expect(await backendOn(server.url).queues()).toEqual(['first', 'new', 'old'])
    expect(await scansOf(list)).toBe(0)
  })

  it('show a new queue of an earlier release when this one opens it, or when the cache has expired', async () => {
    const backend = backendOn(server.url)
    await backend.queues()
    await Promise.all([makeUnregistered('opened', 5), makeUnregistered('unopened', 5)])
    await backend.open('opened', { close: async () => {} }).settings({})
    expect(await backend.queues()).toEqual(['first', 'opened'])
    const lifeMs = await inspect(server).pttl(CACHE)
    expect(lifeMs > 0 && lifeMs <= 600_000).toBe(true)
    await server.command('PEXPIRE', CACHE, 0)
    expect(await backend.queues()).toEqual(['first', 'opened', 'unopened'])
  })

  it('show a queue that was gone during the scan, and is made again', async () => {
    const backend = backendOn(server.url)
    const queue = queueOn(backend, { ephemeral: true }, 'again')
    await queue.size()
    await server.command('DEL', 'millrace:{again}:queue')
    expect(await backend.queues()).toEqual(['first'])
    await queue.enqueue('a')
    await expect.poll(() => backend.queues()).toEqual(['again', 'first'])
  })

  it('are kept apart for each hashTag', async () => {
    const tagged = backendOn(server.url, { hashTag: 'tag' })
    await queueOn(tagged, {}, 'tagged').enqueue('a')
    for (const _ of ['scanned', 'cached'])
      expect([await tagged.queues(), await backendOn(server.url).queues()]).toEqual([['tagged'], ['first']])
  })

  it('come from a scan each time for a user who may not use the cache', async () => {
    await server.command('ACL', 'SETUSER', 'u', 'on', '>p', '~millrace:{*', '&*', '+@all')
    const backend = backendOn(`redis://u:p@127.0.0.1:${server.port}`)
    expect(await backend.queues()).toEqual(['first'])
    await queueOn(backend, {}, 'new').enqueue('a')
    expect(await backend.queues()).toEqual(['first', 'new'])
  })
})
