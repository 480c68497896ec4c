import { postgresBackend } from 'millrace/postgres'
import { afterAll, expect, it } from 'vitest'
import { DEFAULT_SETTINGS } from '../../../src/contract/driver/driver.ts'
import { requestId } from '../../../src/contract/reserved/names.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const server = await startPostgres()
const backend = postgresBackend(server.url)
afterAll(() => backend.close().finally(() => server.stop()))

async function open(queue, settings = {}) {
  const client = new DriverClient(backend, queue)
  const { driver } = client
  await driver.settings({ ...DEFAULT_SETTINGS, ...settings })
  const enqueue = (ids) =>
    driver.enqueue(
      ids.map((id) => ({ id, key: id, bytes: Buffer.from('1'), priority: 0, delayMs: 0 })),
      client.token(),
    )
  const finish = async (ids) => {
    await enqueue(ids)
    const claims = await client.claim(ids.length, { leaseMs: HOUR_MS })
    await driver.settle(
      claims.map(({ id, token }) => ({ id, token, kind: 'ack' })),
      client.token(),
    )
  }
  const rowsIn = async (table) => (await server.query(`SELECT FROM millrace.${table} WHERE queue = $1`, [queue])).length
  return { client, driver, enqueue, finish, rowsIn }
}

/** Moves the stored instants, as if the server's clock had jumped forward by `ms`. */
function passTime(queue, ms) {
  return server.query(`
    UPDATE millrace.messages SET ended_at = ended_at - ${ms}, due_at = due_at - ${ms} WHERE queue = '${queue}';
    UPDATE millrace.history SET ended_at = ended_at - ${ms} WHERE queue = '${queue}';
    UPDATE millrace.key_queues SET unused_since = unused_since - ${ms} WHERE queue = '${queue}';
    UPDATE millrace.queue_states SET cleaned_at = cleaned_at - ${ms}, written_at = written_at - ${ms}, version = version - ${ms * 1_000}
      WHERE queue = '${queue}'`)
}

it('the poll of an idle consumer deletes old outcomes, replies, finished messages and unused keys', async () => {
  const settings = { perKey: { concurrency: 1, whenFailed: 'wait' }, history: { keepMs: HOUR_MS, maxMessages: 10 } }
  const { client, finish, rowsIn } = await open('idle', settings)
  const rowsAfter = async (ms) => {
    await passTime('idle', ms)
    await client.claim()
    return [await rowsIn('messages'), await rowsIn('history'), await rowsIn('key_queues')]
  }
  await finish(['a', 'b', requestId(3 * HOUR_MS, 'c')])
  expect(await rowsAfter(HOUR_MS / 2)).toEqual([3, 2, 0])
  expect(await rowsAfter(HOUR_MS)).toEqual([1, 0, 0])
  expect(await rowsAfter(2 * HOUR_MS)).toEqual([0, 0, 0])
})

it('a busy queue keeps one state, and at most twice its outcomes', async () => {
  const { finish, rowsIn } = await open('busy', { retention: { outcomesMs: HOUR_MS, maxOutcomes: 3 } })
  for (let round = 0; round < 20; round += 1) await finish([`a${round}`, `b${round}`])
  expect(await rowsIn('messages')).toBeLessThanOrEqual(6)
  expect(await rowsIn('queue_states')).toBe(1)
})

it('an ack in a queue without outcomes writes no row, and the rows of other ends go too', async () => {
  const { client, driver, enqueue, finish, rowsIn } = await open('bare', {
    retention: { outcomesMs: 0, maxOutcomes: 9 },
  })
  await server.query(`ALTER TABLE millrace.messages ADD CHECK (queue <> 'bare' OR state <> 'done') NOT VALID`)
  await finish(['a', 'b'])
  await enqueue(['a', 'b'])
  const { id, token } = await client.one({ leaseMs: HOUR_MS })
  await Promise.all([driver.cancel('b', client.token()), driver.settle([{ id, token, kind: 'ack' }], client.token())])
  await enqueue(['c', 'd'])
  const [c, d] = await client.claim(2, { leaseMs: HOUR_MS })
  const ends = [
    { id: c.id, token: c.token, kind: 'dead-letter', reason: 'no', movedTo: 'other' },
    { id: d.id, token: d.token, kind: 'ack' },
  ]
  await driver.settle(ends, client.token())
  expect(await rowsIn('messages')).toBe(0)
  await driver.configure({ retention: DEFAULT_SETTINGS.retention })
  expect(await driver.outcome('d', false)).toEqual({ state: 'unknown' })
  expect(await client.stats()).toMatchObject({ ackedTotal: 4, cancelledTotal: 1 })
})

it('a removal deletes the rows of keys, also that of a paused key', async () => {
  const { driver, finish, rowsIn } = await open('keys', { perKey: { concurrency: 1, whenFailed: 'wait' } })
  await finish(['used'])
  await driver.pause('paused')
  expect(await rowsIn('key_queues')).toBe(2)
  expect(await driver.remove()).toBe(true)
  expect(await rowsIn('key_queues')).toBe(0)
})

it('deletes the receipts of ended processes and of removed queues after a day', async () => {
  for (const id of ['a', 'b', 'c']) {
    const other = new DriverClient(postgresBackend(server.url), 'left')
    await other.driver.configure({ codec: id })
    await other.backend.close()
  }
  const { client, driver, rowsIn } = await open('left')
  expect(await rowsIn('queue_states')).toBe(4)
  await passTime('left', 25 * HOUR_MS)
  await client.claim()
  expect(await rowsIn('queue_states')).toBe(1)

  await driver.remove()
  await passTime('left', 25 * HOUR_MS)
  await (await open('another')).driver.remove()
  expect(await rowsIn('queue_states')).toBe(0)
})

it("a new message stays behind the old ones when the server's clock is set back", async () => {
  const { client, enqueue } = await open('clock')
  await enqueue(['old'])
  await server.query(`
    UPDATE millrace.messages SET arrived_at = arrived_at + ${HOUR_MS}, place = place + ${HOUR_MS} WHERE queue = 'clock';
    UPDATE millrace.queue_states SET latest_arrival_at = latest_arrival_at + ${HOUR_MS} WHERE queue = 'clock'`)
  await enqueue(['new'])
  expect((await client.claim(2)).map(({ id }) => id)).toEqual(['old', 'new'])
})

it('keeps the details of a message that only a later release knows', async () => {
  const { client, driver, enqueue } = await open('later')
  await enqueue(['a'])
  await server.query(`UPDATE millrace.messages SET details = '{"later":1}' WHERE queue = 'later'`)
  const { id, token } = await client.one({ leaseMs: HOUR_MS })
  await driver.settle([{ id, token, kind: 'requeue', delayMs: 0, countAttempt: true, reason: 'no' }], client.token())
  const rows = await server.query(`SELECT details FROM millrace.readable WHERE queue = 'later'`)
  expect(rows).toEqual([{ details: { later: 1, errors: ['no'] } }])
})

it('counts at most ten thousand messages ahead of a message', async () => {
  const { driver, enqueue } = await open('long')
  await enqueue(Array.from({ length: 10_000 }, (_, number) => `m${number}`))
  await enqueue(['counted', 'beyond'])
  expect(await driver.explain('counted')).toEqual({ state: 'ready', attempt: 1, ahead: 10_000 })
  expect(await driver.explain('beyond')).toEqual({ state: 'ready', attempt: 1, ahead: 10_000, hasMoreAhead: true })
})
