import { Queue, StoreVersionError } from 'millrace'
import { postgresBackend, postgresSchema } from 'millrace/postgres'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { DEFAULT_SETTINGS } from '../../../src/contract/settings/settings.ts'
import { REVISIONS, schemaSql } from '../../../src/sources/postgres/sql/schema.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../support/sources/postgres/operating/old-schema.ts'
import { expectToWork, Rig } from '../../support/sources/postgres/operating/rig.ts'
import { until } from '../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const open = (schema) =>
  new Queue('q', { backend: postgresBackend(server.url, { schema }), perKey: { concurrency: 1 } })

it('a later revision runs once beside a worker, which goes on and keeps the new columns', async () => {
  await using queue = open('grown')
  await queue.enqueueAll(range(60).map((payload) => ({ payload, key: `k${payload % 3}` })))
  const tables = ['queue_states', 'messages', 'key_queues']
  const addColumn = (table) =>
    `ALTER TABLE ${table} ADD later int DEFAULT 7; ALTER TABLE ${table} ALTER later DROP DEFAULT;`
  const migration = schemaSql('grown', [...REVISIONS, tables.map(addColumn).join('')])
  const [handled, stop] = [[] as unknown[], new AbortController()]
  const handle = async ({ payload }) => {
    if (payload === 9) for (const _ of range(2)) await server.query(migration)
    if (handled.push(payload) === 60) stop.abort()
  }
  expect(await queue.work(handle, { concurrency: 3, signal: stop.signal })).toMatchObject({ acked: 60, requeued: 0 })
  const kept = await server.query(tables.map((table) => `SELECT later FROM grown.${table}`).join(' UNION '))
  expect(kept).toEqual([{ later: 7 }])

  await using rolledBack = open('grown')
  await rolledBack.enqueue('from an earlier release')
  expect(await server.query('TABLE grown.format')).toEqual([{ number: 1, revision: REVISIONS.length + 1 }])
})

const revisionIn = async ({ schema }) => (await server.query(`TABLE ${schema}.format`))[0].revision

it('a role that cannot migrate works with the schema of 0.12.0, and goes on after its owner has migrated', async () => {
  const rig = new Rig(onTestFinished)
  const url = await withOldSchema(rig, server, 'a66dfeb3')
  const [queue, session] = [rig.client(url), await rig.session(url)]
  await expectToWork(queue, rig.client(url))
  await session.query('BEGIN')
  await rig.client(url).enqueueWithin(session, 'a')
  await session.query('COMMIT')
  expect(await revisionIn(rig)).toBe(8)

  await server.query(postgresSchema(rig.schema))
  expect(await revisionIn(rig)).toBe(REVISIONS.length)
  expect(await queue.receive()).toMatchObject({ payload: 'a' })
})

it('a role that cannot migrate cancels in a transaction, with the schema of 0.18.0', async () => {
  const rig = new Rig(onTestFinished)
  const url = await withOldSchema(rig, server, 'ad2718c6')
  const [queue, session] = [rig.client(url), await rig.session(url)]
  await queue.enqueue('a', { id: 'a' })
  await session.query('BEGIN')
  await queue.cancelWithin(session, 'a')
  await session.query('COMMIT')
  expect([await queue.outcome('a'), await revisionIn(rig)]).toEqual([{ state: 'cancelled' }, 14])
})

it('the migration from 0.15.0 raises the count of outcomes, except in a queue that has stored its own', async () => {
  const rig = new Rig(onTestFinished)
  await withOldSchema(rig, server, '786cab87')
  const counts = async () => {
    const rows = await server.query(`SELECT queue, max_outcomes::int AS count FROM ${rig.schema}.queue_states`)
    return Object.fromEntries(rows.map(({ queue, count }) => [queue, count]))
  }
  const own = { '@topic/news/mail': 10_000, bounded: 1_000 }
  expect(await counts()).toMatchObject({ ...own, bare: 10_000, limited: 10_000 })
  await server.query(postgresSchema(rig.schema))
  const { maxOutcomes } = DEFAULT_SETTINGS.retention
  expect(await counts()).toMatchObject({ ...own, bare: maxOutcomes, limited: maxOutcomes })
})

it('a role that cannot migrate is refused on the schema of 0.4.0, and goes on after its owner has migrated', async () => {
  const rig = new Rig(onTestFinished)
  const queue = rig.client(await withOldSchema(rig, server))
  await expect(queue.enqueue('a')).rejects.toThrow(/too old.*postgresSchema\(\)/)
  await server.query(postgresSchema(rig.schema))
  await expectToWork(queue)
})

it.each<[string, (queue, session) => Promise<unknown>]>([
  ['a read', (queue) => queue.stats()],
  ['an enqueue in a transaction', (queue, session) => queue.enqueueWithin(session, 'a')],
])('%s migrates the schema of 0.4.0', async (_, act) => {
  const rig = new Rig(onTestFinished)
  await withOldSchema(rig, server)
  const session = await rig.session(server.url)
  await session.query('BEGIN')
  await act(rig.client(server.url), session)
  await session.query('COMMIT')
  expect(await revisionIn(rig)).toBe(REVISIONS.length)
})

it('while a dump holds the tables of 0.4.0, a call names the SQL, and migrates after the dump', async () => {
  const rig = new Rig(onTestFinished)
  await withOldSchema(rig, server)
  const dump = await rig.session(server.url)
  await dump.query(`BEGIN; LOCK ${rig.schema}.queue_states IN ACCESS SHARE MODE`)
  const backend = rig.backend(server.url)
  await expect(backend.open('q', { close: async () => {} }).stats()).rejects.toMatchObject({
    name: 'BackendUnavailableError',
    message: expect.stringMatching(/lock timeout.*too old.*postgresSchema\(\)/),
  })
  await dump.query('COMMIT')
  await expectToWork(rig.queue(backend))
})

describe('while a dump holds the tables of 0.12.0', () => {
  async function duringDump() {
    const rig = new Rig(onTestFinished)
    const serviceUrl = await withOldSchema(rig, server, 'a66dfeb3')
    const [dump, admin] = [await rig.session(server.url), await rig.session(server.url)]
    await dump.query(`BEGIN; LOCK ${rig.schema}.queue_states IN ACCESS SHARE MODE`)
    return { rig, serviceUrl, dump, admin }
  }

  it('a process works with that schema, and warns if its role may migrate', async () => {
    const { rig, serviceUrl } = await duringDump()
    const warnings: string[] = []
    const onWarning = ({ message }) => warnings.push(message)
    await expectToWork(rig.client(server.url, { onWarning }))
    await rig.client(serviceUrl, { onWarning }).enqueue('a')
    expect(await revisionIn(rig)).toBe(8)
    expect(warnings).toEqual([expect.stringMatching(/revision 8.*lock timeout.*postgresSchema/)])
  })

  it('postgresSchema() lets the queues work, and migrates after the dump', async () => {
    const { rig, serviceUrl, dump, admin } = await duringDump()
    const queue = rig.client(serviceUrl)
    await queue.enqueue('before')
    const migrated = admin.query(`BEGIN; ${postgresSchema(rig.schema)}`)
    await until(
      'the migration waits',
      async () => (await server.query('SELECT FROM pg_locks WHERE NOT granted')).length > 0,
    )
    await queue.enqueue('meanwhile')
    await Promise.all([dump.query('COMMIT'), migrated])
    expect((await admin.query('SHOW lock_timeout')).rows).toEqual([{ lock_timeout: '0' }])
    await admin.query('COMMIT')
    expect(await revisionIn(rig)).toBe(REVISIONS.length)
  })

  it("postgresSchema() gives up after the caller's lock_timeout", async () => {
    const { rig, admin } = await duringDump()
    await expect(admin.query(`SET lock_timeout = 50; ${postgresSchema(rig.schema)}`)).rejects.toThrow('lock timeout')
  })
})

it('claims from a key that an old schema has stored as open, without its count of stalled messages', async () => {
  await using queue = open('uncounted')
  await queue.enqueue('a', { key: 'a' })
  await server.query('UPDATE uncounted.key_queues SET waiting = 2')
  const delivery = await queue.tryReceive()
  expect(await delivery?.ack()).toBe('settled')
})

it('refuses a later format, and changes nothing', async () => {
  await server.query(
    `${postgresSchema('later')} UPDATE later.format SET number = 2, revision = 0; ${postgresSchema('later')}`,
  )
  await using queue = open('later')
  await expect(queue.enqueue('a')).rejects.toThrow(StoreVersionError)
  expect(await server.query('TABLE later.queue_states')).toEqual([])
})

it('finds the inbox of a dump from a server that had counted more transactions', async () => {
  await using queue = open('restored')
  await queue.enqueue('a')
  await server.query(
    `UPDATE restored.queue_states SET inbox_snapshot = '9000000:9000000:', inbox_server = '2020-01-01'`,
  )
  const session = await new Rig(onTestFinished).session(server.url)
  await session.query('BEGIN')
  await queue.enqueueWithin(session, 'b')
  await session.query('COMMIT')
  expect(await queue.stats()).toMatchObject({ ready: 2 })
})
