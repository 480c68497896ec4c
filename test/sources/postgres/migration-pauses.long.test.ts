/** A migration stops all queues. So after one has failed, neither a request nor a new process tries the next at once. */
import { readFileSync } from 'node:fs'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { REVISIONS } from '../../../src/sources/postgres/sql/schema.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { withOldSchema } from '../../support/sources/postgres/operating/old-schema.ts'
import { Rig } from '../../support/sources/postgres/operating/rig.ts'
import { until } from '../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres()
for (const setting of ['autovacuum = on', 'autovacuum_naptime = 1']) await server.query(`ALTER SYSTEM SET ${setting}`)
await server.query('SELECT pg_reload_conf()')
afterAll(() => server.stop())

const TOO_OLD = 'Run the SQL of postgresSchema()'

/** The schema of 0.17.0, whose inbox takes no cancel. A trigger counts the tries to migrate it, and can make its indexes slow. */
async function setUp({ indexSeconds = 0 } = {}) {
  const rig = new Rig(onTestFinished)
  const { schema } = rig
  await withOldSchema(rig, server, 'c82831e8')
  await server.query(`CREATE SEQUENCE public.${schema}_tries;
    CREATE FUNCTION public.${schema}_slow() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
      IF current_query() LIKE '%millrace$%' AND current_setting('test.is_counted', true) IS DISTINCT FROM 'yes' THEN
        PERFORM set_config('test.is_counted', 'yes', true), nextval('public.${schema}_tries');
        PERFORM pg_sleep(${indexSeconds}) WHERE to_regclass('${schema}.messages_due_retries') IS NULL;
      END IF;
    END $$;
    CREATE EVENT TRIGGER ${schema} ON ddl_command_start EXECUTE FUNCTION public.${schema}_slow()`)
  onTestFinished(async () => void (await server.query(`DROP EVENT TRIGGER ${schema}`)))
  const firstOf = async (query: string) => Object.values((await server.query(query))[0])[0]
  const failedTry = async () =>
    JSON.parse((await firstOf(`SELECT obj_description('${schema}.format'::regclass)`)) as string)
  return {
    rig,
    failedTry,
    tries: () => firstOf(`SELECT (last_value * is_called::int)::int FROM public.${schema}_tries`),
    revision: () => firstOf(`SELECT revision FROM ${schema}.format`),
    newProcess: (options = {}) => rig.client(server.url, { onWarning() {}, ...options }),
    async cancel(queue) {
      const client = await rig.session(server.url)
      await client.query('BEGIN')
      await queue.cancelWithin(client, 'a').finally(() => client.query('COMMIT'))
    },
    async endPause() {
      const failed = JSON.stringify({ ...(await failedTry()), nextTryAt: 0 })
      await server.query(`COMMENT ON TABLE ${schema}.format IS $$${failed}$$`)
    },
    async beginDump() {
      const dump = await rig.session(server.url)
      await dump.query(`BEGIN; LOCK ${schema}.messages IN SHARE UPDATE EXCLUSIVE MODE`)
      return () => dump.query('COMMIT')
    },
  }
}

it('a slow one gets one try, however many cancels and processes come, and then a growing pause', async () => {
  const { newProcess, cancel, tries, failedTry, endPause } = await setUp({ indexSeconds: 60 })
  const warnings: string[] = []
  const queue = newProcess()
  await Promise.all([queue.enqueue('a'), newProcess().enqueue('b')])
  await expect(cancel(queue)).rejects.toThrow(TOO_OLD)
  await expect(cancel(newProcess())).rejects.toThrow(TOO_OLD)
  await newProcess({ onWarning: ({ message }) => warnings.push(message) }).enqueue('c')
  expect(await tries()).toBe(1)
  expect(warnings).toEqual([
    expect.stringMatching(/statement timeout.*No process tries again before 2.*postgresSchema/),
  ])
  expect(await failedTry()).toMatchObject({ pauseMs: 60_000 })

  await endPause()
  await expect(cancel(queue)).rejects.toThrow(TOO_OLD)
  await newProcess().enqueue('d')
  expect([await tries(), await failedTry()]).toMatchObject([2, { pauseMs: 120_000 }])
})

it('a dump costs one try, and a cancel works as soon as it has ended', async () => {
  const { newProcess, cancel, tries, revision, failedTry, beginDump } = await setUp()
  const [queue, endDump] = [newProcess(), await beginDump()]
  for (const each of [queue, queue, newProcess()]) await expect(cancel(each)).rejects.toThrow(TOO_OLD)
  expect(await tries()).toBe(1)
  await endDump()
  await cancel(queue)
  expect([await revision(), await failedTry()]).toEqual([REVISIONS.length, null])
})

it('a row of long transactions gets only one try before the end of a pause', async () => {
  const { newProcess, cancel, tries, beginDump } = await setUp()
  for (let round = 0; round < 4; round += 1) {
    const end = await beginDump()
    await expect(cancel(newProcess())).rejects.toThrow(TOO_OLD)
    await end()
  }
  expect(await tries()).toBe(2)
})

it('it outwaits autovacuum', async () => {
  const { rig, newProcess, revision } = await setUp()
  const messages = `${rig.schema}.messages`
  await server.query(
    `ALTER TABLE ${messages} SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1)`,
  )
  await server.query(
    `ALTER TABLE ${messages} SET (autovacuum_vacuum_threshold = 0, autovacuum_vacuum_scale_factor = 0)`,
  )
  for (let round = 0; round < 8; round += 1) await server.query(`UPDATE ${messages} SET attempt = attempt`)
  const isVacuumed = `SELECT FROM pg_stat_progress_vacuum WHERE relid = '${messages}'::regclass`
  await until('autovacuum runs', async () => (await server.query(isVacuumed)).length > 0)
  await newProcess().enqueue('a')
  expect(await revision()).toBe(REVISIONS.length)
})

it("the manual's statements build the indexes beside the queues, and the SQL then migrates during the pause", async () => {
  const { rig, newProcess, cancel, revision } = await setUp({ indexSeconds: 60 })
  const queue = newProcess()
  await queue.enqueue('a')
  const page = readFileSync(new URL('../../../docs/manual/postgres-operating.md', import.meta.url), 'utf8')
  const [, sample] = /```ts\nimport \{ postgresSchema \} from 'millrace\/postgres'\n\n(for .*?)```/s.exec(page)
  const statements: string[] = []
  new Function('postgresSchema', 'console', sample)(postgresSchema, { log: (line) => statements.push(line) })
  for (const statement of statements) await server.query(statement.replace('millrace.', `${rig.schema}.`))
  const indexes = () =>
    server.query(
      `SELECT indexname FROM pg_indexes WHERE (schemaname, tablename) = ('${rig.schema}', 'messages') ORDER BY 1`,
    )
  const built = await indexes()
  await server.query(postgresSchema(rig.schema))
  expect([await revision(), await indexes()]).toEqual([REVISIONS.length, built])
  await cancel(queue)
})
