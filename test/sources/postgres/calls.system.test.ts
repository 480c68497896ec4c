import { postgresBackend } from 'millrace/postgres'
import { afterAll, expect, it } from 'vitest'
import { DEFAULT_SETTINGS } from '../../../src/contract/driver.js'
import { requestId } from '../../../src/contract/names.js'
import { DriverClient } from '../../support/driver-client.js'
import { startPostgres } from '../../support/servers/postgres/server.js'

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
