/** Tools and operators change the schema. */
import { postgresSchema } from 'millrace/postgres'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { REVISIONS } from '../../../../src/sources/postgres/sql/schema.ts'
import { expectStats } from '../../../support/queues.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.ts'
import { expectRefusal, expectToWork, Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { idsOf } from '../../../support/traffic.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

it('the SQL has no question mark, which Knex would take for a parameter', () => {
  expect(postgresSchema().match(/.*\?.*/)?.[0]).toBeUndefined()
})

it.each(['0.4.0', 'today'])(
  'the schema of %s without its rows, as from a dump, is brought up to date',
  async (release) => {
    const rig = new Rig(onTestFinished)
    await (release === 'today' ? server.query(postgresSchema(rig.schema)) : withOldSchema(rig, server))
    await server.query(`TRUNCATE ${rig.schema}.format`)
    await rig.client(server.url).enqueue('a')
    expect(await server.query(`TABLE ${rig.schema}.format`)).toEqual([{ number: 1, revision: REVISIONS.length }])
  },
)

it('a living backend makes a dropped schema again', async () => {
  const rig = new Rig(onTestFinished)
  const [queue, tx] = [rig.client(server.url), await rig.session(server.url)]
  await queue.enqueue('a')
  await server.query(`DROP SCHEMA ${rig.schema} CASCADE`)
  await expectToWork(queue)
  await server.query(`DROP SCHEMA ${rig.schema} CASCADE`)
  // A statement in the caller's transaction cannot be repeated.
  await tx.query('BEGIN')
  await queue.enqueueWithin(tx, 'b', { id: 'b' }).catch(String)
  await tx.query('ROLLBACK; BEGIN')
  await queue.enqueueWithin(tx, 'b', { id: 'b' })
  await tx.query('COMMIT')
  await expectStats(queue, { ready: 1 })
})

it('a Queue for each request leaves no rows behind', async () => {
  const rig = new Rig(onTestFinished)
  const backend = rig.backend(server.url)
  for (const id of idsOf(4)) {
    await using queue = rig.queue(backend, {}, 'jobs')
    await queue.enqueue(id)
  }
  expect(await server.query(`SELECT FROM ${rig.schema}.queue_states`)).toHaveLength(1)
})

it('row-level security that hides the queues is named, and a policy cures it', async () => {
  const rig = new Rig(onTestFinished)
  const [{ schema }, url] = [rig, await rig.role(server)]
  await rig.client(server.url).enqueue('a')
  await server.query(`GRANT USAGE ON SCHEMA ${schema} TO PUBLIC; GRANT ALL ON ALL TABLES IN SCHEMA ${schema} TO PUBLIC`)
  const tables = [`${schema}.format`, `${schema}.queues`]
  for (const table of tables) await server.query(`ALTER TABLE ${table} ENABLE ROW LEVEL SECURITY`)
  await expect(rig.backend(url).queues()).rejects.toThrow(/row-level security/)
  await expectRefusal(rig.client(url), /row-level security/)
  for (const table of tables) await server.query(`CREATE POLICY open ON ${table} USING (true)`)
  expect(await rig.backend(url).queues()).toEqual(['jobs'])
})

it('the view shows a backslash once, and a character that no text can hold as its escape', async () => {
  const rig = new Rig(onTestFinished)
  const queue = rig.queue(rig.backend(server.url), {}, 'a\\b')
  await queue.enqueue('a', { id: 'C:\\in', key: '\\\\host' })
  await (await queue.receive()).deadLetter('\0 \\\0 \\u0000 é')
  expect(await server.query(`SELECT queue, id, key, details->>'reason' AS reason FROM ${rig.schema}.readable`)).toEqual(
    [{ queue: 'a\\b', id: 'C:\\in', key: '\\\\host', reason: '\\u0000 \\\\u0000 \\u0000 é' }],
  )
})

it('the view finds a message by its id without reading the others', async () => {
  const rig = new Rig(onTestFinished)
  const { schema } = rig
  const ids = idsOf(1_000).flatMap((id) => [id, `C:\\${id}`])
  await rig.client(server.url).enqueueAll(ids.map((id) => ({ id, payload: id })))
  await server.query(
    `CREATE TABLE ${schema}.orders AS SELECT '${ids[0]}' AS id; ANALYZE ${schema}.messages, ${schema}.orders`,
  )
  for (const query of [
    ...ids.slice(0, 2).map((id) => `SELECT * FROM ${schema}.readable WHERE queue = 'jobs' AND id = '${id}'`),
    `SELECT * FROM ${schema}.orders JOIN ${schema}.readable USING (id) WHERE queue = 'jobs'`,
  ]) {
    expect(await server.query(query)).toHaveLength(1)
    const plan = (await server.query(`EXPLAIN ANALYZE ${query}`)).flatMap(Object.values).join('\n')
    expect(plan).not.toMatch(/Rows Removed by [\w ]+: \d\d|actual \S+ rows=\d\d/)
  }
})
