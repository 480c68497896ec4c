/** The server itself counts the starts of a rate, so that no process holds the lock of the queue across the network. */
import { BackendUnavailableError } from 'millrace'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Session } from '../../../../src/sources/postgres/connection/session.js'
import { range } from '../../../../src/testing/conformance/wait.js'
import { DriverClient } from '../../../support/driver-client.js'
import { withoutPoll } from '../../../support/rig.js'
import { startPostgres } from '../../../support/servers/postgres/server.js'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.js'
import { until } from '../../../support/wait.js'
import { withOldSchema } from '../operating/old-schema.js'
import { Rig } from '../operating/rig.js'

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
  const starts = `starts = nullif(ARRAY(SELECT unnest(starts) - ${ms}), '{}')`
  return server.query(`UPDATE ${schema}.queue_states SET ${starts}, keys_due_from = keys_due_from - ${ms};
    UPDATE ${schema}.key_queues SET ${starts}, due_at = due_at - ${ms}`)
}

describe.each([['the queue', false]])('a rate of %s', (_, perKey) => {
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
      for (const worker = client(); started < 20; ) {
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
    // The first call copies the rate into the state, and the second one reads that.
    expect([await claimOne(), await claimOne(), await claimOne()]).toEqual([1, 1, 0])
    expect(await worker.claim(9, LONG)).toHaveLength(1)
  })
})
