import { Queue } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

function client(name?: string): Client {
  return new Client(backendOn(server.url), name)
}

describe('the longest times', () => {
  it('of a lease do not stop later requests from being answered', async () => {
    const queue = client()
    await queue.enqueue('a', 'b')
    const claim = await queue.one({ leaseMs: 1e18 })
    expect(await client(queue.name).enqueue('c')).toEqual(['enqueued'])
    expect(await queue.ack(claim)).toEqual(['acked'])
    expect(await queue.drain()).toEqual(['b', 'c'])
  })

  it.each([2 ** 45, Number.MAX_SAFE_INTEGER, 1e300])(
    'of a delay, %d, leave a message that can be listed and purged',
    async (delayMs) => {
      const queue = client()
      await queue.enqueue({ id: 'a', delayMs })
      expect((await queue.driver.list('delayed', { limit: 5 })).items).toMatchObject([{ id: 'a', state: 'delayed' }])
      expect(await queue.driver.purge(['delayed'], 5, queue.token())).toBe(1)
      expect(await queue.driver.outcome('a', false)).toEqual({ state: 'unknown' })
      expect(await queue.enqueue('a')).toEqual(['enqueued'])
      expect(conserved(await queue.stats())).toBe(true)
    },
  )
})

describe('the largest batch', () => {
  it('gets an answer for each message if some are duplicates', async () => {
    const queue = client()
    await queue.enqueue('m9999')
    const ids = Array.from({ length: 10_000 }, (_, index) => `m${index}`)
    const token = queue.token()
    const batch = ids.map((id) => ({ id, bytes: Buffer.from(id), priority: 0, delayMs: 0, key: 'k' }))
    const expected = ids.map((id) => (id === 'm9999' ? 'duplicate' : 'enqueued'))
    expect(await queue.driver.enqueue(batch, token)).toEqual(expected)
    expect(await queue.driver.enqueue(batch, token)).toEqual(expected)
    expect(await queue.drain(1_000)).toHaveLength(10_000)
  })
})

describe('a waiting consumer', () => {
  it('gets a hint for a message that returns in the same call in which it found the queue empty', async () => {
    const backend = backendOn(server.url)
    const [one, other] = [new Client(backend, 'hinted'), new Client(backend, 'hinted')]
    const hints: string[] = []
    const subscription = client('hinted')
      .driver.arrivals()
      .subscribe(({ kind }) => void hints.push(kind))
    await expect.poll(() => hints).toEqual(['up'])
    expect(await one.claim()).toEqual([])
    await one.enqueue('a')
    await expect.poll(() => hints.filter((kind) => kind === 'ready')).toHaveLength(1)
    const claim = await one.one()
    await one.enqueue('b')
    // The backend sends both in one call, in this order.
    const [claims, released] = await Promise.all([
      other.claim(10),
      one.settle({ kind: 'release', id: claim.id, token: claim.token, delivered: true }),
    ])
    expect([claims.map(({ id }) => id), released]).toEqual([['b'], ['ready']])
    await expect.poll(() => hints.filter((kind) => kind === 'ready')).toHaveLength(2)
    subscription.unsubscribe()
  })
})

describe('another database', () => {
  it('is used if the server has it, and refused otherwise', async () => {
    const there = new Queue<string>('elsewhere', { backend: backendOn(`${server.url}/3`) })
    await there.enqueue('x')
    await there.close()
    expect(await inspect(server, { db: 3 }).exists('millrace:{elsewhere}:messages')).toBe(1)
    const refused = new Client(backendOn(`${server.url}/99`))
    await expect(refused.enqueue('x')).rejects.toMatchObject({ code: 'ERR_MILLRACE_BACKEND' })
    expect(await inspect(server).exists(`millrace:{${refused.name}}:messages`)).toBe(0)
  })
})

it('a header that ends in half a character does not disturb a queue whose keys take turns', async () => {
  const queue = queueOn(backendOn(server.url), { perKey: { concurrency: 1 } })
  const headers = { subject: 'hi 😀'.slice(0, 4) }
  await queue.enqueueAll(['a', 'b'].map((payload) => ({ payload, key: 'k,"headers":', headers })))
  await queue.enqueue('c', { headers })
  expect(await queue.tryReceive()).toMatchObject({ payload: 'a', headers })
  expect(await queue.tryReceive()).toMatchObject({ payload: 'c', headers })
  expect(await queue.tryReceive()).toBeUndefined()
})
