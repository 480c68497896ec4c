import { Redis } from 'ioredis'
import { BackendUnavailableError } from 'millrace'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { SOURCE } from '../../../src/sources/redis/source.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { backendOn, Client, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const HOUR_MS = 3_600_000

/** Names whose alphabetical order is the reverse of their numbers. */
function reversed(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `m${String(count - index).padStart(5, '0')}`)
}

function client(): Client {
  return new Client(backendOn(server.url))
}

async function listed({ driver }: Client, state: 'ready' | 'delayed' | 'claimed', limit: number): Promise<string[]> {
  const ids: string[] = []
  for (let after: string | undefined; ;) {
    const page = await driver.list(state, { limit, ...(after !== undefined && { after }) })
    ids.push(...page.items.map(({ id }) => id))
    if (page.next === undefined) return ids
    after = page.next
  }
}

/** Redis has no command that sets its clock, so each call gets a script with another time. */
function setServerClock(at: number): void {
  const send = Redis.prototype.callBuffer as (...args: unknown[]) => Promise<unknown>
  const script = SOURCE.replace("call('TIME')", `{ 0, ${at * 1_000} }`)
  vi.spyOn(Redis.prototype, 'callBuffer').mockImplementation(function (this: Redis, ...args) {
    return send.apply(this, String(args[0]).startsWith('eval') ? ['eval', script, ...args.slice(2)] : args)
  })
}

describe('the order', () => {
  it.each([
    ['in 2040', Date.UTC(2040, 0), 0],
    ['in 2200', Date.UTC(2200, 0), 0],
    ['with a delay that ends in 2040', Date.UTC(2039, 0), 10_000 * HOUR_MS],
  ])('of a batch is kept %s', async (_, now, delayMs) => {
    setServerClock(now)
    const [queue, ids] = [client(), reversed(20)]
    await queue.enqueue(...ids.map((id) => ({ id, delayMs })))
    expect(await listed(queue, delayMs > 0 ? 'delayed' : 'ready', 100)).toEqual(ids)
  })

  it('puts a message behind one whose delay has ended in the same millisecond', async () => {
    const queue = client()
    for (let round = 0; round < 50; round += 1) {
      await queue.enqueue({ id: `z${round}`, delayMs: 1 })
      while ((await queue.driver.sweep(1)).moved === 0);
      await queue.enqueue(`a${round}`)
    }
    const inOrder = Array.from({ length: 50 }, (_, round) => [`z${round}`, `a${round}`]).flat()
    expect(await queue.drain()).toEqual(inOrder)
  })

  it('of a batch is kept when it becomes due at one instant, even if one call cannot move all of it', async () => {
    const queue = client()
    const ids = reversed(700)
    await queue.enqueue(...ids.map((id) => ({ id, delayMs: 30 })))
    await expect.poll(async () => (await queue.driver.sweep(1)).moved).toBe(1)
    const found: string[] = []
    for (let index = 0; index < ids.length; index += 1) {
      const claim = await queue.one()
      found.push(claim.id)
      await queue.ack(claim)
    }
    expect(found).toEqual(ids)
  })

  it('of claims is kept when their leases end, even if one call cannot return all of them', async () => {
    const queue = client()
    const ids = reversed(500)
    await queue.enqueue(...ids)
    expect(await queue.claim(500, { leaseMs: 30 })).toHaveLength(500)
    await expect.poll(async () => (await queue.driver.sweep(1)).moved).toBe(1)
    expect((await queue.claim(100)).map(({ id }) => id)).toEqual(ids.slice(0, 100))
  })

  it('of a listing of delayed messages is that of their delivery', async () => {
    const queue = client()
    const ids = reversed(50)
    await queue.enqueue(...ids.map((id) => ({ id, delayMs: HOUR_MS })))
    expect(await listed(queue, 'delayed', 7)).toEqual(ids)
  })

  it('is kept with ageing steps of fractions of a millisecond', async () => {
    const queue = client()
    await queue.driver.configure({ ageing: { stepMs: 1.4, cap: 65_535 } })
    await queue.enqueue(...[3, 2, 1, 0].map((priority) => ({ id: `p${priority}`, priority })))
    expect(await queue.drain()).toEqual(['p0', 'p1', 'p2', 'p3'])
    await queue.driver.configure({ ageing: { stepMs: 1.2, cap: 65_535 } })
    await queue.enqueue({ id: 'a', priority: 2 }, { id: 'b', priority: 1 }, { id: 'c', priority: 0 })
    expect(await queue.drain()).toEqual(['c', 'b', 'a'])
  })
})

describe('a sweep', () => {
  it('that moves fewer messages than its limit has left none that is due', async () => {
    const queue = client()
    await queue.enqueue(...reversed(300).map((id) => ({ id, delayMs: 1 })))
    await expect.poll(async () => (await queue.driver.sweep(1)).moved).toBe(1)
    const { moved, nextDueMs } = await queue.driver.sweep(256)
    expect([moved, moved < 256 && nextDueMs !== undefined]).toEqual([moved, false])
    expect((await queue.stats()).delayed).toBe(0)
  })
})

describe('a claim of no messages', () => {
  it('grants none', async () => {
    const queue = client()
    await queue.enqueue('a', 'b')
    expect(await queue.claim(0)).toEqual([])
    expect(await queue.stats()).toMatchObject({ ready: 2, claimed: 0 })
  })
})

describe('a page', () => {
  it.each(['delayed', 'dead', 'claimed'] as const)(
    'of %s messages removes nothing from the queue, whatever the ids are',
    async (state) => {
      const queue = client()
      const ids = ['a', 'a\0', 'a\0\0', 'b']
      await queue.enqueue(...ids.map((id) => ({ id, delayMs: state === 'delayed' ? HOUR_MS : 0 })))
      const claims = await queue.claim(10, { leaseMs: HOUR_MS })
      if (state === 'dead') for (const each of claims) await queue.deadLetter(each)
      const all = async () => {
        if (state !== 'dead') return listed(queue, state, 1)
        const found: string[] = []
        for (let after: string | undefined; ;) {
          const page = await queue.driver.deadLetters({ limit: 1, ...(after !== undefined && { after }) })
          found.push(...page.items.map(({ id }) => id))
          if (page.next === undefined) return found
          after = page.next
        }
      }
      expect((await all()).toSorted()).toEqual(ids)
      expect((await queue.stats())[state]).toBe(4)
      expect((await all()).toSorted()).toEqual(ids)
    },
  )
})

describe('settings', () => {
  it.each([
    ['retention', { outcomesMs: Number.MAX_SAFE_INTEGER, maxOutcomes: Number.MAX_SAFE_INTEGER }],
    ['limits', { maxBytes: 1_234_567_890_123_457, maxLength: 9_007_199_254_740_991 }],
    ['ageing', { stepMs: 1.000_000_000_000_001, cap: 7 }],
    ['ageing', { stepMs: 86_400_000.123_456_7, cap: 7 }],
  ])('are stored exactly, so that the same settings never conflict: %s %o', async (field, value) => {
    const options = { [field]: value }
    const first = queueOn(backendOn(server.url), options)
    await first.enqueue('x')
    await queueOn(backendOn(server.url), options, first.name).enqueue('y')
    expect((await first.stats()).ready).toBe(2)
  })
})

// A cluster redirects each call by itself, so after a failover the calls of one connection can arrive in any order.
describe('a request that names an earlier one', () => {
  function enqueue({ driver, session }: Client, seq: number, after?: number) {
    const token = { session, seq, floor: 1, ...(after !== undefined && { after }) }
    return driver.enqueue([message({ id: `m${seq}` })], token)
  }

  it('is refused until the earlier one has taken effect', async () => {
    const queue = client()
    await enqueue(queue, 1)
    await expect(enqueue(queue, 3, 2)).rejects.toThrow(BackendUnavailableError)
    await enqueue(queue, 2, 1)
    await enqueue(queue, 3, 2)
    expect(await listed(queue, 'ready', 10)).toEqual(['m1', 'm2', 'm3'])
  })

  it('is refused although a later request of its session has run', async () => {
    const queue = client()
    await enqueue(queue, 1)
    await enqueue(queue, 4)
    await expect(enqueue(queue, 3, 2)).rejects.toThrow(BackendUnavailableError)
    expect(await enqueue(queue, 2, 1)).toEqual(['enqueued'])
  })

  it('may share a call with the earlier one', async () => {
    const queue = client()
    await Promise.all([enqueue(queue, 1), enqueue(queue, 2, 1), enqueue(queue, 3, 2)])
    expect(await listed(queue, 'ready', 10)).toEqual(['m1', 'm2', 'm3'])
  })
})
