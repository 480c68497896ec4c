import { BackendUnavailableError } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { afterAll, expect, it, vi } from 'vitest'
import { DEFAULT_SETTINGS } from '../../../src/contract/driver/driver.ts'
import { requestId } from '../../../src/contract/reserved/names.ts'
import { Session } from '../../../src/sources/postgres/connection/session.ts'
import { formatEntry } from '../../../src/sources/postgres/transactions/entries.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
/** The server's own writer leaves the log alone, so only a commit that waits can flush it. */
const server = await startPostgres({ settings: { wal_writer_delay: '10s', wal_writer_flush_after: '1GB' } })
const backend = postgresBackend(server.url)
afterAll(() => backend.close().finally(() => server.stop()))

async function open(queue, settings = {}) {
  const client = new DriverClient(backend, queue)
  await client.driver.settings({ ...DEFAULT_SETTINGS, ...settings })
  const enqueue = (id, fields = {}) =>
    client.driver.enqueue([{ id, bytes: Buffer.from('1'), priority: 0, delayMs: 0, ...fields }], client.token())
  return { client, driver: client.driver, enqueue }
}

it('answers only after the log is flushed, also to a read of a change that another process has not flushed yet', async () => {
  const { client, driver, enqueue } = await open('flushed')
  const unflushed = `SET LOCAL synchronous_commit = off; UPDATE millrace.queue_states SET version = version + 1
    WHERE version = (SELECT max(version) FROM millrace.queue_states) RETURNING pg_current_wal_insert_lsn() AS lsn`
  const calls = {
    quick: () => enqueue('a'),
    duplicate: () => enqueue('a'),
    locked: () => driver.configure({ ageing: { stepMs: 1, cap: 1 } }),
    claim: () => client.one(),
    exact: () => driver.pause(),
    read: () => driver.stats(),
  }
  for (const [name, call] of Object.entries(calls)) {
    const [{ lsn }] = await server.query(unflushed)
    await call()
    expect(await server.query('SELECT pg_current_wal_flush_lsn() > $1 AS is', [lsn]), name).toEqual([{ is: true }])
  }
})

it('does not claim a request past its timeout that the same call has released', async () => {
  const { client, driver, enqueue } = await open('late')
  await enqueue(requestId(HOUR_MS, 'a'))
  await server.query(`UPDATE millrace.messages SET enqueued_at = enqueued_at - ${2 * HOUR_MS} WHERE queue = 'late'`)
  const { id, token } = await client.one({ leaseMs: HOUR_MS })
  const released = driver.settle([{ id, token, kind: 'release', delivered: true }], client.token())
  expect(await Promise.all([released, client.claim()])).toEqual([[{ state: 'ready' }], []])
  expect(await client.stats()).toMatchObject({ ready: 0, expiredTotal: 1 })
})

it('ends large expired messages in several calls, so that their copies for the history cannot outgrow a call', async () => {
  const { driver, enqueue } = await open('large', { history: { keepMs: HOUR_MS, maxMessages: 100 } })
  for (let number = 0; number < 12; number += 1)
    await enqueue(`m${number}`, { bytes: Buffer.alloc(1_000_000), ttlMs: HOUR_MS })
  await server.query(`UPDATE millrace.messages SET due_at = 1 WHERE queue = 'large';
    UPDATE millrace.queue_states SET ready_due_from = 1 WHERE queue = 'large'`)
  expect(await driver.sweep(100)).toEqual({ moved: 9, nextDueMs: 0 })
  expect(await driver.sweep(100)).toEqual({ moved: 3 })
})

/** Commits each statement at once, but says that it is in a transaction. */
const transaction = {
  query: async (text, values) => ({ rows: await server.query(text, values) }),
  getTransactionStatus: () => 'T',
}

it('takes large acks over in several calls', async () => {
  const { client, driver, enqueue } = await open('acks', { history: { keepMs: HOUR_MS, maxMessages: 100 } })
  for (let number = 0; number < 12; number += 1) await enqueue(`m${number}`, { bytes: Buffer.alloc(1_000_000) })
  for (const { id, token } of await client.claim(12, { leaseMs: HOUR_MS }))
    await driver.asyncTransactions.ack(transaction, { kind: 'ack', id, token })
  expect(await client.stats()).toMatchObject({ ackedTotal: 12 })
  expect(await server.query(`SELECT DISTINCT version FROM millrace.messages WHERE queue = 'acks'`)).toHaveLength(2)
})

it('does not chase an inbox that grows between its reads', async () => {
  const { client } = await open('growing')
  let added = 0
  const { select } = Session.prototype
  vi.spyOn(Session.prototype, 'select').mockImplementation(async function (call, ...others) {
    const messages = [{ id: `m${added}`, bytes: Buffer.from('1'), priority: 0, delayMs: 0 }]
    if (call.includes('load(') && ++added < 20)
      await server.query(`SELECT millrace.enqueue_within('growing', $1, 'null', '')`, [
        formatEntry({ messages, proposed: {} }),
      ])
    return select.call(this, call, ...others)
  })
  expect(await client.stats()).toMatchObject({ ready: 1 })
})

it('refuses only the step that is too large for a call', async () => {
  const limits = { ...DEFAULT_SETTINGS.limits, maxPayloadBytes: 64_000_000 }
  for (const group of 'abc') await open(`@topic/wide/${group}`, { limits })
  const { enqueue } = await open('@topic/wide', { limits })
  const results = await Promise.allSettled([
    enqueue('a'),
    enqueue('b', { bytes: Buffer.alloc(60_000_000) }),
    enqueue('c'),
  ])
  expect(results).toMatchObject([
    { value: ['enqueued'] },
    { reason: { limit: 'maxBatchBytes' } },
    { value: ['enqueued'] },
  ])
})

it('still reports the missed messages of a group when the answer to its claim is lost', async () => {
  const limits = { ...DEFAULT_SETTINGS.limits, maxLength: 1, whenFull: 'dropOldest' }
  const { client, driver, enqueue } = await open('@topic/lossy/group', { limits })
  for (const id of 'abc') await enqueue(id)
  const { store } = Session.prototype
  vi.spyOn(Session.prototype, 'store').mockImplementationOnce(async function (call) {
    await store.call(this, call)
    throw new BackendUnavailableError('the answer is lost')
  })
  const reply = await driver.claim({ token: client.token(), max: 1, leaseMs: HOUR_MS, take: false, consumer: 'c' })
  expect(reply).toMatchObject({ claims: [{ id: 'c' }], losses: { missed: 2 } })
})

it('keeps a claim with the longest lease in its listing', async () => {
  const { client, driver, enqueue } = await open('endless')
  await enqueue('a')
  const { id, token } = await client.one({ leaseMs: HOUR_MS })
  driver.asyncTransactions.runner.cache.setTime(Date.now() - 1_000)
  await driver.renew([{ id, token, leaseMs: Number.MAX_SAFE_INTEGER }])
  await driver.cancel(id, client.token())
  expect((await driver.list('claimed', { limit: 1 })).items).toMatchObject([{ id }])
})
