import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { REAL_CLOCK } from '../../../../src/contract/runtime/clock.ts'
import { Session } from '../../../../src/sources/postgres/connection/session.ts'
import { NOTICES_APART_MS } from '../../../../src/sources/postgres/hints.ts'
import { DriverClient } from '../../../support/driver-client.ts'
import { withoutPoll } from '../../../support/rig.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { idsOf } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'
import { idleMember, type Member, nextWaits } from './member.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

async function fleetOf(size: number) {
  const rig = new Rig(onTestFinished)
  const members: Member[] = []
  while (members.length < size) members.push(await idleMember(rig.backend(server.url)))
  return { rig, members, producer: rig.client(server.url) }
}

it('each message wakes the process that has waited longest, and a burst wakes all that it needs', async () => {
  const { members, producer } = await fleetOf(5)
  const enqueue = (count) => producer.enqueueAll(idsOf(count).map((payload) => ({ payload })))
  await enqueue(1)
  expect(await nextWaits(members)).toEqual([0, 2_000, 2_000, 2_000, 100])
  await enqueue(2)
  expect(await nextWaits(members)).toEqual([2_000, 0, 0, 2_000, 100])
  await enqueue(9)
  expect(await nextWaits(members)).toEqual([0, 0, 0, 0, 0])
})

it('only one process has the exact time of a delay, by its hint and by its next claim', async () => {
  const { members, producer } = await fleetOf(3)
  await producer.enqueue('a', { delayMs: 600_000 })
  const waits = await nextWaits(members)
  expect(waits.map((ms) => ms - waits[2])).toEqual([100, 2_000, 0])
  const dueMsOf = async (member) =>
    (await member.driver.claim({ token: member.token(), max: 1, leaseMs: 50, take: false, consumer: 'c' })).nextDueMs
  expect((await dueMsOf(members[1])) - (await dueMsOf(members[2]))).toBeGreaterThanOrEqual(2_000)
})

it('an enqueue from SQL wakes one process, and the next one while that is busy', async () => {
  const { rig, members } = await fleetOf(3)
  await server.query(`SELECT ${rig.schema}.enqueue('jobs', '1')`)
  expect(await nextWaits(members)).toEqual([0, 2_000, 100])
  await members[0].one()
  await server.query(`SELECT ${rig.schema}.enqueue('jobs', '2')`)
  expect(await nextWaits(members)).toEqual([2_000, 0, 100])
})

it('a worker takes the message of a frozen process without its poll, and the frozen ones leave the line', async () => {
  const { rig, producer } = await fleetOf(2)
  const line = async () =>
    (await server.query(`SELECT waiters FROM ${rig.schema}.queue_states ORDER BY version DESC`))[0].waiters ?? []
  const received = rig.queue(withoutPoll(rig.backend(server.url)), {}, 'jobs').receive()
  await until('the worker waits', async () => (await line()).length === 3)
  await producer.enqueue('a')
  await (await received).ack()
  expect(await line()).toEqual([])
})

it('an empty claim does not wait for the lock of its queue', async () => {
  const { rig, members } = await fleetOf(1)
  const holder = await rig.session(server.url)
  await holder.query(`BEGIN; SET search_path = ${rig.schema}; SELECT lock_queues('[{"queue":"jobs"}]')`)
  const newcomer = await idleMember(rig.backend(server.url))
  expect([await members[0].claim(), await newcomer.claim()]).toEqual([[], []])
})

it.each([
  ['a message', {}, { isReady: true }],
  ['a delayed message', { delayMs: 60_000 }, { dueMs: expect.any(Number) }],
])('the notice of %s is out when enqueue answers', async (_, options, fields) => {
  const rig = new Rig(onTestFinished)
  const pool = rig.pool({ connectionString: server.url })
  const [listener, notices, queue] = [await rig.session(server.url), [], 'a "b" \\ \0']
  await listener.on('notification', ({ payload }) => notices.push(JSON.parse(payload))).query(`LISTEN ${rig.schema}`)
  await rig.queue(rig.backend(pool), {}, queue).enqueue('a', options)
  expect([pool.waitingCount, pool.totalCount - pool.idleCount]).toEqual([0, 0])
  await expect.poll(() => notices).toMatchObject([{ queue, ...fields }])
})

it.each([{ concurrency: 2 }, null])(
  'a change of perKey to %o wakes the process that waits for a full key',
  async (perKey) => {
    const rig = new Rig(onTestFinished)
    const producer = rig.queue(rig.backend(server.url), { perKey: { concurrency: 1 }, leaseMs: 3_600_000 })
    await producer.enqueueAll(idsOf(2).map((payload) => ({ payload, key: 'k' })))
    await producer.receive()
    const waiter = new DriverClient(rig.backend(server.url), producer.name)
    const kinds: string[] = []
    const subscription = waiter.driver.arrivals().subscribe(({ kind }) => kinds.push(kind))
    onTestFinished(() => subscription.unsubscribe())
    await until('it listens', () => kinds.includes('up'))
    expect(await waiter.claim()).toEqual([])
    kinds.length = 0
    await producer.configure({ perKey })
    await until('the hint has come', () => kinds.includes('ready'))
    expect(await waiter.claim()).toHaveLength(1)
  },
)

it('a reply waits for no pause between notices, and the call that deletes it has no conflict', async () => {
  const { after } = REAL_CLOCK
  vi.spyOn(REAL_CLOCK, 'after').mockImplementation((ms, work, options) =>
    after(ms, ms === NOTICES_APART_MS ? () => {} : work, options),
  )
  const stores = vi.spyOn(Session.prototype, 'store')
  const rig = new Rig(onTestFinished)
  const open = () => rig.queue(withoutPoll(rig.backend(server.url)), {}, 'jobs')
  const caller = open()
  const stop = new AbortController()
  const working = open().work(({ payload }) => payload, { storeResult: true, signal: stop.signal })
  const request = async (payload) => expect(await caller.request(payload, { timeoutMs: 600_000 })).toBe(payload)
  for (const payload of 'abc') await request(payload)

  stores.mockClear()
  for (const payload of 'def') await request(payload)
  const replies = await Promise.all(stores.mock.results.map(({ value }) => value))
  expect(replies.length).toBeGreaterThanOrEqual(9)
  expect(JSON.stringify(replies)).not.toContain('conflict')
  stop.abort()
  await working
})
