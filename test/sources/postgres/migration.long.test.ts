import { dashboard } from 'millrace/http'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { REVISIONS, schemaSql } from '../../../src/sources/postgres/sql/schema.ts'
import { millrace } from '../../support/cli/in-process.ts'
import { WITH_CLOSURES } from '../../support/releases/versions.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../support/sources/postgres/operating/old-schema.ts'
import { expectToWork, Rig } from '../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

async function oldRig(store = 'a66dfeb3') {
  const rig = new Rig(onTestFinished)
  const serviceUrl = await withOldSchema(rig, server, store)
  const revision = async () => (await server.query(`TABLE ${rig.schema}.format`))[0].revision
  return { rig, schema: rig.schema, serviceUrl, revision }
}

describe('a role that may migrate', () => {
  it.each([
    [
      'a66dfeb3',
      ['status', 'peek kinds', 'why limited a1', 'dead kinds', 'configure kinds', 'peek kept --state finished'],
    ],
    [
      'a66dfeb3-runs',
      ['status', 'runs', 'failed accounts', 'timeline suspect suspect', 'why suspect suspect', 'schedules'],
    ],
  ])('leaves the schema of %s as it is, in the verbs that read', async (store, lines) => {
    const { schema, revision } = await oldRig(store)
    for (const line of lines) {
      const [verb, ...words] = line.split(' ')
      const { code, err } = await millrace(verb, `${server.url}?millraceSchema=${schema}`, ...words)
      expect([line, code, await revision()], err).toEqual([line, 0, 8])
    }
  })

  it('leaves the schema as it is, in the reads of the library and of the dashboard', async () => {
    const { rig, revision } = await oldRig()
    const backend = rig.backend(server.url)
    const queue = rig.queue(backend, {}, 'limited')
    await Promise.all([queue.stats(), queue.diagnose(), queue.explain('a1')])
    const ops = dashboard({ backend, authorize: () => true })
    onTestFinished(() => ops.close())
    for (const path of ['queues', 'queues/kinds/dead-groups', 'metrics'])
      expect((await ops.fetch(new Request(`http://localhost/${path}`))).status).toBe(200)
    expect(await revision()).toBe(8)
  })

  it.each<[string, (rig: Rig) => Promise<unknown>]>([
    ['enqueues', (rig) => rig.client(server.url).enqueue('a')],
    ['claims', (rig) => rig.client(server.url).tryReceive()],
  ])('migrates when it %s', async (_, act) => {
    const { rig, revision } = await oldRig()
    await act(rig)
    expect(await revision()).toBe(REVISIONS.length)
  })
})

describe('a migration', () => {
  /** Each different owner and list of grants, among the functions or among the tables and views. */
  const rightsIn = (schema: string) =>
    server.query(`SELECT 'routine' AS kind, proowner AS owner, ARRAY(SELECT unnest(coalesce(proacl, acldefault('f', proowner)))::text ORDER BY 1)
      FROM pg_proc WHERE pronamespace = '${schema}'::regnamespace
      UNION SELECT 'table', relowner, relacl::text[] FROM pg_class WHERE relnamespace = '${schema}'::regnamespace AND relkind IN ('r', 'v')
      ORDER BY 1`)

  it.each([
    ['by default', 'ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC'],
    ['in this schema', ''],
  ])('keeps a service at work, where PUBLIC may execute no function %s', async (_, byDefault) => {
    const { rig, schema, serviceUrl } = await oldRig()
    onTestFinished(
      async () => void (await server.query('ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON FUNCTIONS TO PUBLIC')),
    )
    await server.query(`REVOKE EXECUTE ON ALL ROUTINES IN SCHEMA ${schema} FROM PUBLIC;
      GRANT EXECUTE ON ALL ROUTINES IN SCHEMA ${schema} TO ${schema} WITH GRANT OPTION; ${byDefault}`)
    const [service, before] = [rig.client(serviceUrl), await rightsIn(schema)]
    await service.stats()
    await server.query(postgresSchema(schema))
    await expectToWork(service)
    expect(await rightsIn(schema)).toEqual(before)
  })

  it.each(WITH_CLOSURES)('drops no function of %s, because a running statement may be calling it', async (release) => {
    const { schema } = await oldRig(release)
    const routines = () => server.query(`SELECT oid FROM pg_proc WHERE pronamespace = '${schema}'::regnamespace`)
    const before = await routines()
    await server.query(postgresSchema(schema))
    expect(await routines()).toEqual(expect.arrayContaining(before))
  })

  it('lets a statement that is calling the enqueue of revision 2 store all its rows', async () => {
    const { rig, schema, serviceUrl, revision } = await oldRig('137cf761')
    const [producer, holder] = [await rig.session(serviceUrl), await rig.session(server.url)]
    await holder.query('SELECT pg_advisory_lock(1)')
    const rows = 'generate_series(1, 3) n, pg_advisory_xact_lock(n)'
    const enqueued = producer.query(`SELECT ${schema}.enqueue('jobs', to_jsonb(n)) FROM ${rows}`)
    await expect.poll(() => server.query('SELECT FROM pg_locks WHERE NOT granted')).toHaveLength(1)
    await server.query(postgresSchema(schema))
    expect(await revision()).toBe(REVISIONS.length)
    await Promise.all([enqueued, holder.query('SELECT pg_advisory_unlock(1)')])
    await producer.query(`SELECT ${schema}.enqueue('jobs', '4', if_exists => 'keep'), ${schema}.enqueue('jobs', '5')`)
    expect(await rig.client(serviceUrl).stats()).toMatchObject({ ready: 5 })
  })

  it('by an administrator leaves the next one to the owner', async () => {
    const rig = new Rig(onTestFinished)
    const { schema } = rig
    const owner = await rig.session(await rig.role(server))
    await server.query(`CREATE SCHEMA AUTHORIZATION ${schema}`)
    await owner.query(`${schemaSql(schema, REVISIONS.slice(0, -1))} DROP FUNCTION ${schema}.check_name`)
    await server.query(postgresSchema(schema))
    await owner.query(schemaSql(schema, [...REVISIONS, '']))
    expect(await rightsIn(schema)).toHaveLength(2)
  })

  it('gives a function with new parameters the grants that its name had', async () => {
    const { schema } = new Rig(onTestFinished)
    await server.query(`${postgresSchema(schema)} REVOKE EXECUTE ON FUNCTION ${schema}.enqueue FROM PUBLIC`)
    await server.query(schemaSql(schema, [...REVISIONS, 'DROP FUNCTION enqueue;']))
    const closed = `SELECT proname FROM pg_proc
      WHERE pronamespace = '${schema}'::regnamespace AND NOT has_function_privilege('public', oid, 'EXECUTE')`
    expect(await server.query(closed)).toEqual([{ proname: 'enqueue' }])
  })
})
