/** An enqueue that finds the lock of its queue busy. */
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { MAX_POSTED_MESSAGES, MAX_POSTS } from '../../../../src/sources/postgres/sql/posts.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { peeked, Stage } from '../../../support/sources/postgres/posts/stage.ts'
import { idsOf } from '../../../support/traffic.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
/** The server's own writer leaves the log alone, so only a commit that waits can flush it. */
const server = await startPostgres({ settings: { wal_writer_delay: '10s', wal_writer_flush_after: '1GB' } })
afterAll(() => server.stop())

async function open(options = {}) {
  const rig = new Rig(onTestFinished)
  const queue = rig.client(server.url, options)
  await queue.enqueue('first')
  return { rig, queue, stage: new Stage(server, rig) }
}

async function drain(queue): Promise<string[]> {
  const payloads: string[] = []
  for await (const delivery of queue.source({ until: 'empty' })) {
    payloads.push(delivery.payload)
    await delivery.ack()
  }
  return payloads
}

it.each([
  ['a plain queue', {}],
  ['a queue whose keys take turns', { perKey: { concurrency: 1 } }],
])('in %s, enqueue, stats and outcome answer while the lock is held, also in a new process', async (_, options) => {
  const { rig, queue, stage } = await open(options)
  await stage.whileLocked(async () => {
    const { id, status } = await queue.enqueue('a', { key: 'k' })
    expect(status).toBe('enqueued')
    await expect(queue.outcome(id, { timeoutMs: 0 })).resolves.toEqual({ state: 'pending' })
    await queue.enqueueAll([
      { payload: 'b', key: 'k' },
      { payload: 'later', delayMs: HOUR_MS },
    ])
    const newcomer = rig.client(server.url, options)
    await newcomer.enqueue('c', { key: 'k' })
    for (const each of [queue, newcomer, rig.client(server.url)])
      expect(await each.stats()).toMatchObject({ ready: 4, delayed: 1, enqueuedTotal: 5 })
  })
  await queue.enqueue('d', { key: 'k' })
  expect(await drain(queue)).toEqual(['first', 'a', 'b', 'c', 'd'])
})

it.each([
  ['peek', peeked, ['first', 'a']],
  ['explain', (queue, id) => queue.explain(id), { state: 'ready', ahead: 1 }],
  ['cancel', (queue, id) => queue.cancel(id), 'cancelled'],
  ['purge', (queue) => queue.purge({ state: 'ready' }), 2],
  ['stats', (queue) => queue.stats(), { ready: 2 }],
  ['an enqueue of the same id', (queue, id) => queue.enqueue('b', { id }), { status: 'duplicate' }],
])('%s of another process sees a post, and takes it over', async (_, call, expected) => {
  const { rig, queue, stage } = await open()
  const { id } = await stage.whileLocked(() => queue.enqueue('a'))
  expect({ answer: await call(rig.client(server.url), id) }).toMatchObject({ answer: expected })
  expect(await stage.count('inbox')).toBe(0)
})

it('a listing leaves the posts to a quick call, which holds no lock across the network', async () => {
  const { rig, queue, stage } = await open()
  await stage.whileLocked(() => queue.enqueue('a'))
  await server.query(`DROP FUNCTION ${rig.schema}.store_exact`)
  expect(await peeked(queue)).toHaveLength(2)
})

it('the view shows a post as it shows the stored message', async () => {
  const { rig, queue, stage } = await open()
  const options = { key: 'a\\b', priority: 2, headers: { from: 'me' } }
  const entries = [0, HOUR_MS].map((delayMs) => ({ payload: 'a', delayMs, ...options }))
  await stage.whileLocked(() => queue.enqueueAll(entries))
  const show = () => server.query(`SELECT * FROM ${rig.schema}.readable WHERE key IS NOT NULL ORDER BY state`)
  const posted = await show()
  await peeked(queue)
  expect(posted).toMatchObject([{ state: 'delayed' }, { state: 'ready' }])
  expect(posted).toEqual(await show())
})

it.each([
  ['an id of the caller', {}, (queue) => queue.enqueue('a', { id: 'a' })],
  ['a time to live', {}, (queue) => queue.enqueue('a', { ttlMs: HOUR_MS })],
  ['a longest delay', {}, (queue) => queue.enqueue('a', { delayMs: HOUR_MS, maxDelayMs: 1 })],
  ['a large payload', {}, (queue) => queue.enqueue('a'.repeat(70_000))],
  ['many messages', {}, (queue) => queue.enqueueAll(idsOf(MAX_POSTED_MESSAGES + 1).map((payload) => ({ payload })))],
  ['maxLength', { limits: { maxLength: 9 } }, (queue) => queue.enqueue('a')],
  ['maxBytes', { limits: { maxBytes: 999 } }, (queue) => queue.enqueue('a')],
  ['perKey.maxLength', { perKey: { maxLength: 9 } }, (queue) => queue.enqueue('a')],
])('an enqueue with %s waits for the lock', async (_, options, enqueue) => {
  const { queue, stage } = await open(options)
  const release = await stage.holdLock()
  const enqueued = enqueue(queue)
  expect(await stage.waits(enqueued)).toBe(true)
  await Promise.all([release(), enqueued])
})

it('a full inbox makes an enqueue wait, which then keeps its position', async () => {
  const { queue, stage } = await open()
  const [release, payloads] = [await stage.holdLock(), idsOf(MAX_POSTS)]
  for (const payload of payloads) await queue.enqueue(payload)
  const last = queue.enqueue('last')
  expect(await stage.waits(last)).toBe(true)
  await Promise.all([release(), last])
  expect(await peeked(queue)).toEqual(['first', ...payloads, 'last'])
})

it.each([
  ['a quick call', '{}'],
  ['an exact call, which other terms cause,', '{"terms":1}'],
])('a post is as old as its enqueue, before and after %s has taken it over', async (_, fields) => {
  const { rig, queue, stage } = await open()
  await drain(queue)
  await stage.whileLocked(async () => {
    await queue.enqueue('a')
    await server.query(`SET search_path = ${rig.schema}; UPDATE inbox SET written_at = written_at - ${HOUR_MS};
      UPDATE queue_states SET latest_arrival_at = latest_arrival_at - ${2 * HOUR_MS}`)
    expect((await queue.stats()).oldestReadyAgeMs).toBeGreaterThanOrEqual(HOUR_MS)
  })
  await server.query(`UPDATE ${rig.schema}.inbox SET change = change || $1`, [fields])
  await queue.stats()
  expect(await stage.count('inbox')).toBe(0)
  expect((await queue.stats()).oldestReadyAgeMs).toBeGreaterThanOrEqual(HOUR_MS)
})

it('a post neither overtakes an earlier transaction of its producer, nor dies of the bound that this brings', async () => {
  const { rig, queue, stage } = await open()
  const session = await rig.session(server.url)
  await session.query('BEGIN')
  await rig.client(server.url, { limits: { maxLength: 2 } }).enqueueWithin(session, 'within')
  await session.query('COMMIT')
  await stage.whileLocked(() => queue.enqueue('posted'))
  expect(await drain(queue)).toEqual(['first', 'within', 'posted'])
})

it('a post answers only after the log is flushed, and so does a count of a post that is not flushed yet', async () => {
  const { rig, queue, stage } = await open()
  const unflushed = `SET LOCAL synchronous_commit = off;
    UPDATE ${rig.schema}.format SET number = number RETURNING pg_current_wal_insert_lsn() AS lsn`
  await stage.whileLocked(async () => {
    for (const call of [() => queue.enqueue('a'), () => queue.stats()]) {
      const [{ lsn }] = await server.query(unflushed)
      await call()
      expect(await server.query('SELECT pg_current_wal_flush_lsn() > $1 AS is', [lsn])).toEqual([{ is: true }])
    }
  })
})

it('a process keeps one receipt for its posts, which a clean-up deletes after a day', async () => {
  const { rig, queue, stage } = await open()
  for (const payload of idsOf(3)) {
    await stage.whileLocked(() => queue.enqueue(payload))
    await queue.enqueue(payload)
  }
  const receiptsAfter = async (ms: number) => {
    await server.query(`UPDATE ${rig.schema}.queue_states
      SET cleaned_at = cleaned_at - ${ms}, version = CASE WHEN version < 0 THEN version + ${ms * 1_000} ELSE version END`)
    await queue.enqueue('a')
    return [await stage.count('queue_states WHERE version < 0'), await stage.count('queue_states WHERE version > 0')]
  }
  expect(await receiptsAfter(23 * HOUR_MS)).toEqual([1, 1])
  expect(await receiptsAfter(2 * HOUR_MS)).toEqual([0, 1])
})
