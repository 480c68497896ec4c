import { BackendUnavailableError } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { eventsOf } from '../../support/events.ts'
import { callsIn, infoOf } from '../../support/servers/redis-info.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import {
  backendOn,
  Client,
  failureOf,
  freshServer,
  inspect,
  queueOn,
  timeOf,
} from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const HOUR_MS = 3_600_000

describe('a server that has forgotten the script', () => {
  it('runs each of many calls once, however often it forgets', async () => {
    const queue = new Client(backendOn(server.url))
    const other = new Client(backendOn(server.url), queue.name)
    const redis = inspect(server)
    const ids = Array.from({ length: 600 }, (_, index) => `m${index}`)
    const forgetting = { on: true }
    const forget = async () => {
      while (forgetting.on) await redis.script('FLUSH')
    }
    const forgotten = forget()
    const statuses = await Promise.all(ids.map((id, index) => (index % 2 ? queue : other).enqueue(id)))
    expect(statuses.flat()).toEqual(ids.map(() => 'enqueued'))
    const claims = (await Promise.all(ids.map((_, index) => (index % 2 ? queue : other).claim(1)))).flat()
    expect(claims.map(({ id }) => id).toSorted()).toEqual(ids.toSorted())
    expect(claims.map(({ deliveryCount }) => deliveryCount)).toEqual(ids.map(() => 1))
    const states = await Promise.all(claims.map((claim) => queue.ack(claim)))
    expect(states.flat()).toEqual(ids.map(() => 'acked'))
    forgetting.on = false
    await forgotten
    expect(await queue.stats()).toMatchObject({ enqueuedTotal: 600, ackedTotal: 600, claimed: 0, ready: 0, dead: 0 })
  })

  /** Opens a hundred queues on a new server, and flushes its scripts. */
  async function forgotten() {
    const fresh = await freshServer()
    const [backend, redis] = [backendOn(fresh.url), inspect(fresh)]
    const queues = Array.from({ length: 100 }, () => new Client(backend))
    await queues[0]?.stats()
    await redis.script('FLUSH')
    await redis.config('RESETSTAT')
    const callsOf = async (command: string) => callsIn(infoOf(await redis.info('commandstats')), command)
    return { queues, redis, callsOf }
  }

  it('gets its text once, however many calls were on their way', async () => {
    const { queues, callsOf } = await forgotten()
    expect(await Promise.all(queues.map((queue) => queue.enqueue('a')))).toEqual(queues.map(() => ['enqueued']))
    expect(await callsOf('eval')).toBe(1)
  })

  it('and refuses its text fails each call after a few tries', async () => {
    const { queues, redis, callsOf } = await forgotten()
    await redis.acl('SETUSER', 'default', '-eval')
    const errors = await Promise.all(queues.map((queue) => failureOf(() => queue.enqueue('a'))))
    for (const { message } of errors) expect(message).toMatch(/NOPERM.*'eval'/)
    expect(await callsOf('evalsha')).toBeLessThan(7 * queues.length)
  })
})

describe('the time', () => {
  it('is that of the server, whatever the clock of a client says', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 50 * HOUR_MS })
    onTestFinished(() => void vi.useRealTimers())
    const queue = new Client(backendOn(server.url))
    const redis = inspect(server)
    const before = await timeOf(redis)
    await queue.enqueue('now', { id: 'later', delayMs: HOUR_MS })
    const claim = await queue.one({ leaseMs: HOUR_MS })
    const instants = [
      Math.floor(before),
      claim.enqueuedAt,
      claim.leaseExpiresAt - HOUR_MS,
      Math.ceil(await timeOf(redis)),
    ]
    expect(instants).toEqual(instants.toSorted((one, other) => one - other))
    vi.setSystemTime(Date.now() - 100 * HOUR_MS)
    expect(await queue.claim()).toEqual([])
    expect(await queue.ack(claim)).toEqual(['acked'])
  })
})

describe('two clients that change the same claims', () => {
  it('return each expired claim once if both sweep', async () => {
    const redis = inspect(server)
    const one = new Client(backendOn(server.url))
    const rival = new Client(backendOn(server.url), one.name)
    const ids = Array.from({ length: 150 }, (_, index) => `m${index}`)
    await one.driver.configure({ maxDeliveries: 2 })
    await one.enqueue(...ids)
    for (const round of [1, 2]) {
      expect(await one.claim(150, { leaseMs: 20 })).toHaveLength(150)
      let moved = 0
      await expect
        .poll(async () => {
          const replies = await Promise.all([one.driver.sweep(40), rival.driver.sweep(40), rival.driver.sweep(40)])
          for (const reply of replies) moved += reply.moved
          return redis.zcard(`millrace:{${one.name}}:claimed`)
        })
        .toBe(0)
      expect(moved).toBe(150)
      expect(await one.stats()).toMatchObject(round === 1 ? { ready: 150, dead: 0 } : { ready: 0, dead: 150 })
    }
    const { items } = await one.driver.deadLetters({ limit: 200 })
    expect(items.map(({ attempts, errors }) => [attempts, errors.length])).toEqual(ids.map(() => [2, 2]))
    expect(conserved(await one.stats())).toBe(true)
  })

  it('leave one outcome if one sweeps and the other acks late', async () => {
    const one = new Client(backendOn(server.url))
    const rival = new Client(backendOn(server.url), one.name)
    let [acked, returned] = [0, 0]
    for (let round = 0; round < 60; round += 1) {
      await one.enqueue(`m${round}`)
      const claim = await one.one({ leaseMs: 1 + (round % 3) })
      const [[state], { moved }] = await Promise.all([one.ack(claim), rival.driver.sweep(10)])
      if (state === 'acked') acked += 1
      else returned += 1
      expect(['acked', 'stale']).toContain(state)
      expect(state === 'acked' ? moved : 0).toBe(0)
      expect(await one.ack(...(await one.claim(5)))).toEqual(state === 'acked' ? [] : ['acked'])
    }
    expect(acked + returned).toBe(60)
    expect(await one.stats()).toMatchObject({ ackedTotal: 60, dead: 0, ready: 0, claimed: 0 })
  })
})

describe('a server that refuses for a while', () => {
  it('as a read-only replica is quoted in a typed error, and a source goes on when it is the master again', async () => {
    const [master, replica] = [await freshServer(), await freshServer()]
    const redis = inspect(replica)
    const queue = queueOn(backendOn(replica.url), {}, 'q')
    await queue.enqueue('a')
    const client = new Client(backendOn(replica.url), 'q')
    const payloads: string[] = []
    const source = queue.source({ credit: 1 })
    const events = eventsOf(source)
    const errors: unknown[] = []
    const subscription = source.subscribe({
      next: (delivery) => {
        payloads.push(delivery.payload)
        void delivery.ack()
      },
      error: (error) => void errors.push(error),
    })
    onTestFinished(() => subscription.unsubscribe())
    await expect.poll(() => payloads).toEqual(['a'])
    await expect.poll(async () => (await queue.stats()).ackedTotal).toBe(1)
    await redis.replicaof('127.0.0.1', master.port)
    const causes: string[] = []
    for (const act of [() => client.enqueue('x'), () => client.claim(), () => client.stats()]) {
      // After this error the client reconnects, because the master may have changed. Some calls fail meanwhile.
      await expect
        .poll(async () => {
          const error = await failureOf(act)
          expect(error).toBeInstanceOf(BackendUnavailableError)
          causes.push(String(error.cause))
          return causes.at(-1)
        })
        .toMatch(/READONLY You can't write against a read only replica/)
    }
    await expect.poll(() => events.length).toBeGreaterThan(0)
    await redis.replicaof('NO', 'ONE')
    await expect.poll(() => client.enqueue('b').catch((error: Error) => error.message)).toEqual(['enqueued'])
    await expect.poll(() => payloads.at(-1)).toBe('b')
    expect(errors).toEqual([])
  })

  it('while it runs the script of another client gets the request again, and answers', async () => {
    const server = await freshServer({ args: ['--lua-time-limit', '50'] })
    const queue = queueOn(backendOn(server.url), {}, 'q')
    await queue.enqueue('a')
    const killer = inspect(server)
    await killer.ping()
    const busy = inspect(server, { retryStrategy: () => null })
    const spinning = busy.eval('while true do end', 0).catch((error: Error) => error.message)
    await expect.poll(() => killer.ping().catch((error: Error) => error.message)).toMatch(/^BUSY/)
    const client = new Client(backendOn(server.url), 'q')
    const refused = await failureOf(() => client.stats())
    expect(refused).toBeInstanceOf(BackendUnavailableError)
    const calls = Promise.all([queue.enqueue('b'), queue.receive(), queue.stats()])
    await expect.poll(() => killer.script('KILL')).toBe('OK')
    expect(await spinning).toMatch(/killed/i)
    const [enqueued, delivery] = await calls
    expect(enqueued.status).toBe('enqueued')
    expect(delivery).toMatchObject({ payload: 'a', deliveryCount: 1 })
    expect(await delivery?.ack()).toBe('settled')
    expect(await queue.stats()).toMatchObject({ enqueuedTotal: 2, ackedTotal: 1, ready: 1 })
  })

  it('because of too many connections ends no source, which waits', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    await queueOn(backendOn(server.url), {}, 'q').enqueue('a')
    await redis.config('SET', 'maxclients', 1)
    const payloads: string[] = []
    const errors: unknown[] = []
    const source = queueOn(backendOn(server.url), {}, 'q').source()
    const events = eventsOf(source)
    const subscription = source.subscribe({
      next: ({ payload }) => void payloads.push(payload),
      error: (error) => void errors.push(error),
    })
    onTestFinished(() => subscription.unsubscribe())
    await expect.poll(() => events.length + errors.length).toBeGreaterThan(0)
    expect(errors).toEqual([])
    await redis.config('SET', 'maxclients', 1_000)
    await expect.poll(() => payloads).toEqual(['a'])
  })
})

describe('a repeated claim', () => {
  const tokenOf = (seq: number) => ({ session: 's', seq, floor: 1 })

  it('gets its own answer, although another answer has bytes that look like its beginning', async () => {
    const queue = new Client(backendOn(server.url))
    await queue.enqueue('a', 'b')
    // An answer has the time until the lease ends, as a double. `\n2 ` imitates answer 2, and `pB` is the exponent.
    const leaseMs = Buffer.from('\0\0\0\n2 pB').readDoubleLE()
    const claimBoth = () => Promise.all([1, 2].map((seq) => queue.one({ leaseMs, token: tokenOf(seq) })))
    const first = await claimBoth()
    expect(await claimBoth()).toEqual(first)
  })

  it('gets its message also after a renewal', async () => {
    const queue = new Client(backendOn(server.url))
    await queue.enqueue('a')
    const { id, token } = await queue.one({ token: tokenOf(1) })
    await queue.driver.renew([{ id, token, leaseMs: 60_000 }])
    expect(await queue.one({ token: tokenOf(1) })).toMatchObject({ id, token })
  })
})
