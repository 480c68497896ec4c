import type { Claim } from 'millrace/driver'
import { expect, it } from 'vitest'
import { all, range } from '../../../conformance/wait.ts'
import { allKeys, backendOn, Client, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const DAY_MS = 86_400_000

/** A later claim has a shorter lease, so the set of claims is not in the order of the listing. */
async function withClaims(client: Client, count: number) {
  await client.enqueue(...range(count).map(String))
  const claims: Claim[] = []
  for (let days = 100; claims.length < count; days -= 1)
    claims.push(...(await client.claim(250, { leaseMs: days * DAY_MS })))
  return claims
}

it('reads the whole set of claims three times, and takes a few commands for each claim, however many it lists', async () => {
  const server = await freshServer()
  const [backend, redis] = [backendOn(server.url), inspect(server)]
  for (const count of [500, 5_000]) {
    const queue = queueOn(backend)
    await queue.stats()
    await withClaims(new Client(backend, queue.name), count)
    await redis.config('RESETSTAT')
    const listed = await all(queue.peek({ state: 'claimed' }))
    const stats = await redis.info('commandstats')
    expect(listed.map(({ id }) => id)).toEqual(range(count).map(String))
    expect(/zrange:calls=(\d+)/.exec(stats)?.[1]).toBe('3')
    expect([...stats.matchAll(/:calls=(\d+)/g)].reduce((sum, [, calls]) => sum + Number(calls), 0)).toBeLessThan(
      4 * count,
    )
  }
})

it('follows the acks, renewals and claims between two pages, and keeps no key for good', async () => {
  const server = await freshServer()
  const [client, redis] = [new Client(backendOn(server.url), 'q'), inspect(server)]
  const claims = await withClaims(client, 20)
  const ids: string[] = []
  let after: string | undefined
  do {
    const page = await client.driver.list('claimed', { limit: 2, after })
    after = page.next
    if (ids.push(...page.items.map(({ id }) => id)) !== 4) continue
    await client.ack(...claims.slice(3, 12))
    await client.driver.renew([{ ...claims[15], leaseMs: DAY_MS }])
    await client.enqueue('new')
    await client.one({ leaseMs: DAY_MS })
  } while (after)
  expect(ids).toEqual([...range(4), ...range(8, 12), 'new'].map(String))
  expect(await redis.pttl('millrace:{q}:listed')).toBeGreaterThan(0)
  await queueOn(client.backend, {}, 'q').remove({ force: true })
  expect(await allKeys(redis)).toEqual([])
})
