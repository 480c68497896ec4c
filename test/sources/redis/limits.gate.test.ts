/** Limits on claims: what they cost the server, and what happens when it loses a part of them. */
import type { Redis } from 'ioredis'
import { expect, it } from 'vitest'
import { backendOn, Client, freshServer, inspect, stopTidying } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const LIMITS = {
  perKey: { concurrency: 2, whenFailed: 'wait', maxLength: 20 },
  rate: { limit: 100, perMs: HOUR_MS, perKey: true },
} as const

/** Counts the commands that the server runs meanwhile. */
async function commandsOf(redis: Redis, work: () => Promise<unknown>): Promise<number> {
  await redis.config('RESETSTAT')
  await work()
  const calls = (await redis.info('commandstats')).matchAll(/^cmdstat_(?!info|config).*?calls=(\d+)/gm)
  return [...calls].reduce((sum, [, count]) => sum + Number(count), 0)
}

it('claims with as few commands from many keys and messages as from few', async () => {
  const server = await freshServer()
  const redis = inspect(server)
  const counts: number[] = []
  for (const keys of [3, 300]) {
    const client = new Client(backendOn(server.url))
    await client.driver.settings(LIMITS)
    await client.enqueue(...Array.from({ length: 10 * keys }, (_, n) => ({ id: `m${n}`, key: `k${n % keys}` })))
    await stopTidying(redis, client.name)
    counts.push(await commandsOf(redis, () => client.claim(1)))
  }
  expect(counts[1]).toBe(counts[0])
})

it('names the largest keys with a bounded number of commands, and corrects the stale scores of an earlier release', async () => {
  const server = await freshServer()
  const redis = inspect(server)
  const client = new Client(backendOn(server.url), 'q')
  await client.driver.settings(LIMITS)
  await client.enqueue(...Array.from({ length: 2_001 }, (_, n) => ({ id: `m${n}`, key: `k${n % 1_000}` })))
  const { largestKeys } = await client.stats()
  expect(largestKeys?.slice(0, 2)).toEqual([
    { key: 'k0', ready: 3 },
    { key: 'k1', ready: 2 },
  ])
  expect(await commandsOf(redis, () => client.stats())).toBeLessThan(50)
  await redis.zadd('millrace:{q}:backlogs', ...Array.from({ length: 30 }, (_, n) => [-9, `gone${n}`]).flat(), -7, 'k5')
  expect(await client.stats()).toMatchObject({ largestKeys })
  await redis.del('millrace:{q}:backlogs')
  await expect.poll(() => client.stats(), { interval: 1 }).toMatchObject({ largestKeys })
})

it.each(['lines', 'keyed', 'open', 'opening', 'starts', 'untried', 'backlogs', 'messages'])(
  'goes on when the server has evicted the %s of a queue',
  async (name) => {
    const server = await freshServer()
    const client = new Client(backendOn(server.url), 'q')
    await client.driver.settings(LIMITS)
    await client.driver.pause('paused')
    await client.enqueue(...['a', 'b', 'c', 'd'].map((id) => ({ id, key: 'k' })), { id: 'e', key: 'l' }, 'f')
    const [claim] = await client.claim(1)
    await client.settle({ ...claim, kind: 'release', delivered: true, restMs: 100 } as never)
    await client.claim(1)
    await inspect(server).del(`millrace:{q}:${name}`)
    await client.enqueue({ id: 'new', key: 'k' })
    await client.driver.purge(['claimed'], 9, client.token())
    // The first claims may only find out what is missing. Then a hint follows.
    const drained: string[] = []
    const drain = async () => {
      drained.push(...(await client.drain()))
      return drained
    }
    const expected = name === 'messages' ? ['new'] : ['b', 'c', 'd', 'f', 'new']
    await expect.poll(drain).toEqual(expect.arrayContaining(expected))
    expect(await client.stats()).toMatchObject({ ready: 0, claimed: 0, limited: 0 })
  },
)
