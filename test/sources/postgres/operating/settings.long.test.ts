/** Settings and limits of the server, the role and the pool. */

import { postgresSchema } from 'millrace/postgres'
import type { Client } from 'pg'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startTcpProxy } from '../../../support/servers/tcp-proxy.ts'
import { changed, expectToWork, inTransactionOf, Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { followed } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'

ignoreStalls()

const server = await startPostgres()
afterAll(() => server.stop())

async function roleWith(rig: Rig, ...settings: string[]): Promise<string> {
  await server.query(postgresSchema(rig.schema))
  const url = await rig.role(server, 'SUPERUSER')
  for (const setting of settings) await server.query(`ALTER ROLE ${rig.schema} SET ${setting}`)
  return url
}

describe('the settings of a role', () => {
  it.each([
    [`default_transaction_isolation = serializable`],
    [`default_transaction_isolation = 'repeatable read'`],
    [
      'bytea_output = escape',
      'standard_conforming_strings = off',
      `search_path = ''`,
      'extra_float_digits = -10',
      `timezone = 'Asia/Kathmandu'`,
    ],
  ])('change nothing for three clients: %s', async (...settings) => {
    const rig = new Rig(onTestFinished)
    const url = await roleWith(rig, ...settings)
    await expectToWork(...[1, 2, 3].map(() => rig.client(url)))
    const odd = `'\\"$1 $$ é`
    await rig.client(url).enqueue(odd, { id: odd })
    expect(await rig.client(url).receive()).toMatchObject({ id: odd, payload: odd })
  })

  it('may end idle transactions sooner than one round trip', async () => {
    const rig = new Rig(onTestFinished)
    const url = await roleWith(rig, 'idle_in_transaction_session_timeout = 1')
    const network = await rig.use(startTcpProxy(server.port))
    network.delay(5)
    await expectToWork(rig.client(changed(url, { port: String(network.port) })))
  })

  it('may have a short statement_timeout: a call that meets it is repeated, and counts once', async () => {
    const rig = new Rig(onTestFinished)
    const queue = rig.client(
      await roleWith(rig, 'statement_timeout = 500', 'log_min_error_statement = panic', 'log_error_verbosity = terse'),
    )
    await queue.enqueue('a')
    const delivery = await queue.receive()
    const migration = await rig.session(server.url)
    await migration.query(`BEGIN; LOCK ${rig.schema}.messages`)
    const answers = Promise.all([delivery.ack(), queue.enqueue('b', { id: 'b' })])
    await expect.poll(() => server.log).toContain('due to statement timeout')
    await migration.query('COMMIT')
    expect(await answers).toEqual(['settled', { id: 'b', status: 'enqueued' }])
    await expectStats(queue, { enqueuedTotal: 2, ackedTotal: 1 })
  })
})

describe('the pool of a caller', () => {
  it('is named at the first lost lease, if handlers hold all its connections', async () => {
    const [rig, warnings] = [new Rig(onTestFinished), [] as string[]]
    const pool = rig.pool({ connectionString: server.url, max: 1 })
    const queue = rig.client(pool, { leaseMs: 1_000, onWarning: ({ message }) => warnings.push(message) })
    await queue.enqueue('a')
    const { signal } = await queue.receive()
    const client = await pool.connect()
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve))
    client.release()
    expect(warnings).toContainEqual(expect.stringMatching(/not renewed in time.*pool/))
  })

  it.each([
    [
      'its own type parsers',
      { types: { getTypeParser: (oid: number) => (text: string) => (oid === 25 ? text : { text }) } },
    ],
    ['one connection', { max: 1 }],
    ['pipelining', { pipeline: true }],
    ['binary results', { binary: true }],
  ])('may have %s, and gets all its connections back', async (_, config) => {
    const rig = new Rig(onTestFinished)
    const pool = rig.pool({ connectionString: server.url, ...config })
    const queue = rig.client(pool)
    await expectToWork(queue)
    await inTransactionOf(pool, (client) => queue.enqueueWithin(client, 'a'))
    const delivery = await queue.receive()
    expect(await inTransactionOf(pool, (client) => delivery.ackWithin(client))).toBe('settled')
    await queue.close()
    await expect.poll(() => pool.totalCount - pool.idleCount).toBe(0)
    expect((await pool.query('SELECT')).rowCount).toBe(1)
  })
})

describe('when no connection is left', () => {
  it('in the server, a worker reports the cause, and goes on when one is free', async () => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startPostgres({ settings: { max_connections: 3, superuser_reserved_connections: 0 } }))
    const sessions: Client[] = []
    await until(
      'all are taken',
      async () => (await rig.session(own.url).then((each) => sessions.push(each), String)) === 3,
    )
    const queue = rig.client(own.url)
    const worker = followed(queue)
    await expect.poll(() => String(worker.events[0]?.error)).toContain('too many clients')
    await Promise.all(sessions.map((session) => session.end()))
    await queue.enqueue('a', { id: 'a' })
    await expect.poll(() => worker.seen).toEqual(['a 1'])
  })

  it('in the pool, a worker reports an outage, and goes on when one is free', async () => {
    const rig = new Rig(onTestFinished)
    const pool = rig.pool({ connectionString: server.url, max: 1 })
    const taken = await pool.connect()
    const queue = rig.client(pool)
    const worker = followed(queue)
    await until('the worker reports', () => worker.events.length > 0).finally(() => taken.release())
    expect(worker.events[0].type).toBe('reconnecting')
    await queue.enqueue('a', { id: 'a' })
    await expect.poll(() => worker.seen).toEqual(['a 1'])
  })
})
