import { afterAll, describe, expect, it } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, inspect } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const HOUR_MS = 3_600_000

function client(): Client {
  return new Client(backendOn(server.url))
}

describe('a stored message', () => {
  it.each([
    ['a long name of a consumer', { consumer: 'c'.repeat(300) }],
    ['the longest one', { consumer: 'é'.repeat(256) }],
    ['one with zero bytes', { consumer: 'a\0b' }],
  ])('comes back unchanged: %s', async (_, { consumer }) => {
    const queue = client()
    const headers = { 'x\0y': 'ä\0', long: 'h'.repeat(70_000) }
    await queue.enqueue({ id: 'a', key: 'k'.repeat(512), headers, priority: 65_535 })
    const claim = await queue.one({ consumer, leaseMs: HOUR_MS })
    expect(claim).toMatchObject({
      id: 'a',
      key: 'k'.repeat(512),
      headers,
      priority: 65_535,
      attempt: 1,
      deliveryCount: 1,
    })
    const { items } = await queue.driver.list('claimed', { limit: 1 })
    expect(items).toMatchObject([{ id: 'a', consumer, key: 'k'.repeat(512), headers, priority: 65_535 }])
    await queue.settle({ id: 'a', token: claim.token, kind: 'requeue', delayMs: 0, countAttempt: true, reason: 'r\0' })
    const again = await queue.one({ consumer })
    expect(again).toMatchObject({ attempt: 2, deliveryCount: 2, key: 'k'.repeat(512), headers })
    await queue.deadLetter(again)
    const dead = await queue.driver.deadLetters({ limit: 1 })
    expect(dead.items).toMatchObject([{ id: 'a', errors: ['r\0', 'bad'], attempts: 2, headers }])
  })

  it('keeps results and progress of any bytes', async () => {
    const queue = client()
    const bytes = Uint8Array.from({ length: 256 }, (_, index) => index)
    await queue.enqueue({ id: 'a', bytes }, 'b')
    const claim = await queue.one()
    expect(Buffer.compare(claim.bytes, bytes)).toBe(0)
    await queue.driver.renew([{ id: 'a', token: claim.token, leaseMs: HOUR_MS, progress: bytes }])
    const [shown] = (await queue.driver.list('claimed', { limit: 1 })).items
    expect(Buffer.compare(shown?.progress as Uint8Array, bytes)).toBe(0)
    await queue.settle({ id: 'a', token: claim.token, kind: 'ack', result: bytes })
    const outcome = await queue.driver.outcome('a', false)
    expect(outcome.state === 'done' && Buffer.compare(outcome.result as Uint8Array, bytes)).toBe(0)
  })
})

describe('a call that claims many messages', () => {
  it('stores their claims so that Redis finds each without a walk over all', async () => {
    const queue = client()
    await queue.enqueue(...Array.from({ length: 100 }, (_, index) => `m${index}`))
    await queue.claim(100)
    expect(await inspect(server).object('ENCODING', `millrace:{${queue.name}}:claimed`)).toBe('skiplist')
  })
})

describe('outcomes', () => {
  it('that are too old are forgotten, even if the queue is never idle', async () => {
    const queue = client()
    const redis = inspect(server)
    await queue.driver.configure({ retention: { outcomesMs: 50, maxOutcomes: 1_000_000 } })
    await queue.enqueue(...Array.from({ length: 100 }, (_, index) => `first${index}`))
    let acked = 0
    await until('most outcomes are gone', async () => {
      await queue.enqueue(`m${acked}`)
      await queue.ack(await queue.one())
      acked += 1
      // A hundred messages are ready, and the outcomes of the last second may still be stored.
      return (await redis.hlen(`millrace:{${queue.name}}:messages`)) < 100 + acked * 0.8
    })
  })

  it.each([0, 2])('are never more than %i with that limit, even if more messages end at once', async (maxOutcomes) => {
    const queue = client()
    const redis = inspect(server)
    await queue.driver.configure({ retention: { outcomesMs: HOUR_MS, maxOutcomes } })
    const ids = ['a', 'b', 'c', 'd', 'e']
    let kept: string[] = []
    for (let round = 0; round < 5; round += 1) {
      expect(await queue.enqueue(...ids)).toEqual(ids.map((id) => (kept.includes(id) ? 'duplicate' : 'enqueued')))
      const claims = await queue.claim(5)
      await queue.ack(...claims)
      kept = [...kept, ...claims.map(({ id }) => id)].toReversed().slice(0, maxOutcomes).toReversed()
      expect(await redis.hlen(`millrace:{${queue.name}}:messages`)).toBe(maxOutcomes)
      expect(await redis.llen(`millrace:{${queue.name}}:ended`)).toBe(maxOutcomes)
    }
  })

  it('are forgotten at once, even if one step cannot delete all of them', async () => {
    const queue = client()
    await queue.enqueue(...Array.from({ length: 3_000 }, (_, index) => `m${index}`))
    await queue.drain(1_000)
    await queue.driver.configure({ retention: { outcomesMs: HOUR_MS, maxOutcomes: 1 } })
    const outcomes = await Promise.all(['m2998', 'm2999'].map((id) => queue.driver.outcome(id, false)))
    expect(outcomes.map(({ state }) => state)).toEqual(['unknown', 'done'])
    expect(await queue.enqueue('m2997', 'm2999')).toEqual(['enqueued', 'duplicate'])
  })

  it('of an id that has ended twice are forgotten with the second one', async () => {
    const queue = client()
    const redis = inspect(server)
    await queue.enqueue('a', 'b')
    await queue.driver.cancel('a', queue.token())
    expect(await queue.enqueue('a')).toEqual(['enqueued'])
    await queue.drain()
    await queue.driver.configure({ retention: { outcomesMs: HOUR_MS, maxOutcomes: 1 } })
    expect((await queue.driver.outcome('a', false)).state).toBe('done')
    await queue.driver.configure({ retention: { outcomesMs: HOUR_MS, maxOutcomes: 0 } })
    expect(await redis.exists(`millrace:{${queue.name}}:messages`, `millrace:{${queue.name}}:ended`)).toBe(0)
  })
})
