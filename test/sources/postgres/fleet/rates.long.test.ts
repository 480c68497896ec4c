/** The server itself counts the starts of a rate, so that no process holds the lock of the queue across the network. */
import { BackendUnavailableError } from 'millrace'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { Session } from '../../../../src/sources/postgres/connection/session.ts'
import { DriverClient } from '../../../support/driver-client.ts'
import { withoutPoll } from '../../../support/rig.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { Stage } from '../../../support/sources/postgres/posts/stage.ts'
import { until } from '../../../support/wait.ts'
import { idleMember, type Member, nextWaits } from './member.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const LONG = { leaseMs: 10 * HOUR_MS }
const server = await startPostgres()
afterAll(() => server.stop())

const { store } = Session.prototype

async function open(rate, { url = server.url, rig = new Rig(onTestFinished), ...options } = {}) {
  const producer = rig.client(url, { rate, ...options })
  const add = (count, key = 'k') => producer.enqueueAll(range(count).map(() => ({ payload: 'a', key })))
  const client = () => new DriverClient(rig.backend(url), 'jobs')
  await producer.stats()
  return { rig, producer, add, client }
}

function settle(by: DriverClient, claims, end: object = { kind: 'ack' }) {
  return by.driver.settle(
    claims.map(({ id, token }) => ({ id, token, ...end })),
    by.token(),
  )
}

function replyOf(by: DriverClient, max = 1) {
  return by.driver.claim({ token: by.token(), max, take: false, consumer: 'c', ...LONG })
}

/** Counts the exact calls during `work`. */
async function exactCallsOf(work: () => Promise<unknown>): Promise<number> {
  const spies = [vi.spyOn(Session.prototype, 'store'), vi.spyOn(Session.prototype, 'selectLocked')]
  await work()
  const count = spies.flatMap(({ mock }) => mock.calls.flat()).filter((sent) => `${sent}`.includes('"now":')).length
  for (const spy of spies) spy.mockRestore()
  return count
}

/** Moves the starts, as if the server's clock had jumped forward by `ms`. */
function passTime({ schema }: Rig, ms: number) {
  // An empty array says that the starts stand in `queues`.
  const moved = (name) => `${name} = CASE WHEN ${name} IS NOT NULL THEN ARRAY(SELECT unnest(${name}) - ${ms}) END`
  const starts = ['starts', 'older_starts'].map(moved)
  return server.query(`UPDATE ${schema}.queue_states SET ${starts}, keys_due_from = keys_due_from - ${ms};
    UPDATE ${schema}.key_queues SET ${starts}, due_at = due_at - ${ms};
    UPDATE ${schema}.queues SET ${moved('older_starts')}`)
}

it('the state of a queue does not repeat the starts of a long window, and they all count', async () => {
  const { rig, add, client, producer } = await open({ limit: 300, perMs: HOUR_MS })
  const worker = client()
  await add(301)
  for (const count of [150, 100, 10]) expect(await worker.claim(count, LONG)).toHaveLength(count)
  const newest = `SELECT cardinality(starts || older_starts) AS count FROM ${rig.schema}.queue_states ORDER BY version DESC`
  expect((await server.query(newest))[0].count).toBe(10)
  // An exact call reads all starts, and writes them again.
  await producer.pause()
  await producer.resume()
  expect([(await worker.claim(10, LONG)).length, (await worker.claim(100, LONG)).length]).toEqual([10, 30])
})

describe.each([
  ['the queue', false],
  ['each key', true],
])('a rate of %s', (_, perKey) => {
  const hourly = (limit) => ({ limit, perMs: HOUR_MS, perKey })

  it('needs no exact call for an enqueue, a claim, a retry, an ack, a sweep or the end of a window', async () => {
    const { rig, add, client } = await open(hourly(3))
    const worker = client()
    await add(1)
    await settle(worker, await worker.claim(1, LONG))
    const work = async () => {
      await add(4)
      const [first, second] = await worker.claim(9, LONG)
      await settle(worker, [first], { kind: 'requeue', delayMs: 0, countAttempt: true })
      await settle(worker, [second])
      expect(await replyOf(worker)).toMatchObject({ claims: [], limited: true })
      await passTime(rig, HOUR_MS + 1)
      expect(await settle(worker, await worker.claim(9, LONG))).toHaveLength(3)
      await passTime(rig, 2 * HOUR_MS)
      await worker.driver.sweep(100)
    }
    expect(await exactCallsOf(work)).toBe(0)
  })

  it('tells a claim and a sweep when the oldest start ends', async () => {
    const { rig, add, client } = await open(hourly(2))
    const worker = client()
    await add(5)
    await worker.one(LONG)
    await passTime(rig, HOUR_MS / 2)
    for (const { nextDueMs } of [await replyOf(worker, 9), await replyOf(client()), await worker.driver.sweep(100)])
      expect(Math.round(nextDueMs / 600_000)).toBe(3)
    await passTime(rig, HOUR_MS / 2 + 1)
    expect(await worker.claim(9, LONG)).toHaveLength(1)
  })

  it('counts the starts of a claim whose answer is lost once, and none of a claim that comes after its repeat', async () => {
    const { rig, add, client } = await open(hourly(5))
    const worker = client()
    await add(9)
    await worker.one(LONG)
    const lose = (send) =>
      vi.spyOn(Session.prototype, 'store').mockImplementationOnce(async function (call) {
        await send(this, call)
        throw new BackendUnavailableError('the answer is lost')
      })
    lose((session, call) => store.call(session, call))
    expect(await worker.claim(2, LONG)).toHaveLength(2)
    let late: string
    lose((_, call) => (late = call))
    await expect(worker.claim(2, LONG)).rejects.toThrow(BackendUnavailableError)
    await server.query(`CALL ${rig.schema}.store($1)`, [late])
    expect(await worker.claim(9, LONG)).toHaveLength(2)
  })

  it('binds a process that has not heard of its change', async () => {
    const { producer, add, client } = await open(undefined)
    const worker = client()
    await add(30)
    await worker.one(LONG)
    const counts: number[] = []
    for (const rate of [hourly(3), hourly(2), hourly(7), { ...hourly(8), perMs: 1e300 }, null]) {
      await producer.configure({ rate })
      counts.push((await worker.claim(10, LONG)).length)
    }
    expect(counts).toEqual([3, 0, 4, 1, 10])
  })

  it('holds for claims that race with each other and with changes of the limit', async () => {
    const { producer, add, client } = await open(hourly(10))
    await add(50)
    let [limit, started] = [10, 0]
    const racing = range(4).map(async () => {
      for (const worker = client(); started < 20;) {
        const claims = await worker.claim(3, LONG)
        started += claims.length
        expect(started).toBeLessThanOrEqual(limit)
        await settle(worker, claims)
      }
    })
    while (limit < 20) await producer.configure({ rate: hourly(++limit) })
    await Promise.all(racing)
    expect(await producer.stats()).toMatchObject({ ackedTotal: 20, ready: 30 })
  })

  it('holds in a large quota that is nearly used up', async () => {
    const { rig, add, client } = await open(hourly(10_000))
    const worker = client()
    await add(20)
    await worker.claim(2, LONG)
    await passTime(rig, HOUR_MS / 2)
    await server.query(`UPDATE ${rig.schema}.${perKey ? 'key_queues' : 'queue_states'}
      SET starts = starts || ARRAY(SELECT starts[2] + n * 100 FROM generate_series(1000, 10995) n) WHERE starts IS NOT NULL`)
    expect(await worker.claim(9, LONG)).toHaveLength(2)
    await passTime(rig, HOUR_MS / 2 + 1)
    expect(await worker.claim(9, LONG)).toHaveLength(2)
  })

  it('appends to a short array, and counts the older starts too, also through an exact call', async () => {
    const { rig, producer, add, client } = await open(hourly(155))
    const worker = client()
    await add(200)
    const [released] = await worker.claim(150, LONG)
    await worker.claim(2, LONG)
    await worker.claim(1, LONG)
    const newest = `FROM ${rig.schema}.${perKey ? 'key_queues' : 'queue_states'} ORDER BY version DESC LIMIT 1`
    expect(await server.query(`SELECT cardinality(starts) AS recent ${newest}`)).toEqual([{ recent: 3 }])
    await settle(worker, [released], { kind: 'release', delivered: false })
    expect(await worker.claim(9, LONG)).toHaveLength(3)
    await producer.configure({ rate: null, perKey: { concurrency: null } })
    await producer.configure({ rate: hourly(4) })
    expect(await worker.claim(9, LONG)).toHaveLength(4)
  })

  it('wakes workers that do not poll for each start, and no window has too many', async () => {
    const [limit, perMs] = [2, 40]
    const { rig, producer, add } = await open({ limit, perMs, perKey })
    const starts: number[] = []
    const stop = new AbortController()
    const workers = range(3).map(() => {
      const backend = withoutPoll(rig.backend(server.url))
      const { open } = backend
      backend.open = (...given) => {
        const driver = open.apply(backend, given)
        const { claim } = driver
        driver.claim = async (request) => {
          const reply = await claim.call(driver, request)
          starts.push(...reply.claims.map(({ leaseExpiresAt, leaseMs }) => leaseExpiresAt - leaseMs))
          return reply
        }
        return driver
      }
      return rig.queue(backend, LONG, 'jobs').work(() => {}, { signal: stop.signal })
    })
    for (const [round, count] of [2, 1, 7, 1, 1].entries()) {
      const before = starts.length
      await add(count)
      await until(`round ${round} has started`, () => starts.length === before + count)
    }
    await until('all are acked', async () => (await producer.stats()).ackedTotal === 12)
    stop.abort()
    await Promise.allSettled(workers)
    starts.sort((a, b) => a - b)
    expect(Math.min(...starts.slice(limit).map((at, index) => at - starts[index]))).toBeGreaterThanOrEqual(perMs)
  })

  it('holds in the schema of 0.13.0, and keeps its starts through the migration', async () => {
    const rig = new Rig(onTestFinished)
    const { add, client } = await open(hourly(5), { rig, url: await withOldSchema(rig, server, 'bfeafa80') })
    const worker = client()
    const claimOne = () => exactCallsOf(() => worker.one(LONG))
    await add(9)
    expect(await claimOne()).toBe(1)
    await server.query(postgresSchema(rig.schema))
    // The migration or the first call copies the rate into the state, and the next call reads that.
    await claimOne().then(claimOne)
    expect(await claimOne()).toBe(0)
    expect(await worker.claim(9, LONG)).toHaveLength(1)
  })
})

describe('a rate of each key', () => {
  const rate = { limit: 1, perMs: HOUR_MS, perKey: true }

  /** The tenths of an hour after which a member would claim, by its next hint. */
  async function nextWait(member: Member): Promise<number> {
    const [ms] = await nextWaits([member])
    return Math.round((10 * ms) / HOUR_MS)
  }

  /** Fulfils when the member has got the notices of all earlier calls, and forgets them. */
  async function forgetHints({ schema }: Rig, member: Member): Promise<unknown[]> {
    await server.query(`NOTIFY ${schema}, '{"queue":"jobs","cancelled":["last"]}'`)
    await until('the last hint has come', () => member.hints.some(({ id }) => id === 'last'))
    return member.hints.splice(0).slice(0, -1)
  }

  it.each([
    ['in the line', 'waiters'],
    ['outside the line, as after an exact claim', 'NULL'],
  ])('tells a process %s when a new message can start', async (_, waiters) => {
    const { rig, producer, add, client } = await open(rate)
    const worker = client()
    await add(1)
    await settle(worker, await worker.claim(1, LONG))
    const member = await idleMember(rig.backend(server.url))
    await server.query(`UPDATE ${rig.schema}.queue_states SET waiters = ${waiters}`)
    await producer.enqueue('a', { key: 'k' })
    expect(await nextWait(member)).toBe(10)
  })

  it('tells a waiting process when a key opens whose claim has ended, although the state has an earlier time', async () => {
    const { rig, add, client } = await open(rate, { perKey: { concurrency: 1 } })
    const worker = client()
    await add(2)
    const claims = await worker.claim(1, LONG)
    const member = await idleMember(rig.backend(server.url))
    await server.query(`UPDATE ${rig.schema}.queue_states SET keys_due_from = written_at + ${HOUR_MS / 2}`)
    await settle(worker, claims)
    expect(await nextWait(member)).toBe(10)
  })

  it.each([
    ['a quick call', (producer) => producer.enqueue('a', { key: 'k' })],
    ['an exact call', (producer) => producer.stats()],
  ])('wakes a waiting process when %s opens a key', async (_, call) => {
    const { rig, producer, add, client } = await open(rate)
    await add(2)
    await client().one(LONG)
    const member = await idleMember(rig.backend(server.url))
    await passTime(rig, HOUR_MS + 1)
    await call(producer)
    await until('the process wakes', () => member.hints.some(({ kind }) => kind === 'ready'))
  })

  it('sends no notice when a key becomes empty, or when a closed key gets more messages', async () => {
    const { rig, add, client } = await open(rate)
    const [worker, member] = [client(), await idleMember(rig.backend(server.url))]
    await add(1)
    const claims = await worker.claim(1, LONG)
    await forgetHints(rig, member)
    await settle(worker, claims)
    expect(await forgetHints(rig, member)).toEqual([])
    await add(1)
    await forgetHints(rig, member)
    await add(1)
    expect(await forgetHints(rig, member)).toEqual([])
  })

  it('keeps an empty key until its starts do not count any more', async () => {
    const { rig, add, client } = await open(rate)
    const worker = client()
    const keysAfter = async (ms) => {
      await passTime(rig, ms)
      await worker.driver.sweep(100)
      return server.query(`SELECT key FROM ${rig.schema}.key_queues WHERE unused_since IS NULL`)
    }
    await add(1)
    await settle(worker, await worker.claim(1, LONG))
    expect([await keysAfter(HOUR_MS / 2), await keysAfter(HOUR_MS)]).toEqual([[{ key: 'k' }], []])
  })

  it('lets an enqueue pass a busy lock, and holds its message back', async () => {
    const { rig, producer, add, client } = await open(rate)
    const worker = client()
    await add(1)
    await settle(worker, await worker.claim(1, LONG))
    await new Stage(server, rig).whileLocked(() =>
      producer.enqueueAll([...'kll'].map((key) => ({ payload: 'a', key }))),
    )
    const work = async () => expect(await worker.claim(9, LONG)).toMatchObject([{ key: 'l' }])
    expect(await exactCallsOf(work)).toBe(0)
  })
})
