import { postgresSchema } from 'millrace/postgres'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { withoutPoll } from '../../../support/rig.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import {
  changed,
  expectRefusal,
  expectToWork,
  hasListener,
  PASSWORD,
  Rig,
} from '../../../support/sources/postgres/operating/rig.ts'
import { followed, idsOf } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

it.each(['read\\ committed', 'serializable'])('twelve clients create the schema at once, under %s', async (level) => {
  const rig = new Rig(onTestFinished)
  const url = `${server.url}?options=${encodeURIComponent(`-c default_transaction_isolation=${level}`)}`
  const queues = idsOf(12).map(() => rig.client(url))
  await Promise.all(queues.map((queue) => queue.enqueue('a')))
  await expectStats(queues[0], { ready: 12 })
})

it('a role that can create nothing learns what is missing: first the migration, then its rights', async () => {
  const rig = new Rig(onTestFinished)
  const queue = rig.client(await rig.role(server))
  await expectRefusal(queue, /permission denied.*postgresSchema/)
  await server.query(postgresSchema(rig.schema))
  await expectRefusal(queue, /permission denied for schema/)
})

it('a role that owns an empty schema creates the tables, without a right on the database', async () => {
  const rig = new Rig(onTestFinished)
  const url = await rig.role(server)
  await server.query(`CREATE SCHEMA AUTHORIZATION ${rig.schema}`)
  await expectToWork(rig.client(url))
})

it('a migration that is rolled back leaves no schema', async () => {
  await server.query(`BEGIN; ${postgresSchema('undone')}; ROLLBACK`)
  expect(await server.query(`SELECT FROM pg_namespace WHERE nspname = 'undone'`)).toEqual([])
})

it.each([
  ['a wrong password', { password: 'not-s3cr3t' }, /password authentication failed/],
  ['a missing password', { password: '' }, /password/],
  ['a missing database', { pathname: 'shop' }, /database "shop" does not exist/],
  ['a server without TLS', { search: 'sslmode=verify-full' }, /does not support SSL/],
])('%s is named', async (_, parts, cause) => {
  const rig = new Rig(onTestFinished)
  await expectRefusal(rig.client(changed(await rig.role(server), parts)), cause)
})

it('a worker outlasts a change of its password, and listens with the new one', async () => {
  const rig = new Rig(onTestFinished)
  await rig.role(server, 'SUPERUSER')
  let password = PASSWORD
  const login = { host: '127.0.0.1', port: server.port, database: 'postgres', user: rig.schema }
  const queue = rig.queue(withoutPoll(rig.backend(rig.pool({ ...login, password: () => password }))), {}, 'jobs')
  const worker = followed(queue)
  await queue.stats()
  await server.query(`ALTER ROLE ${rig.schema} PASSWORD 'new'`)
  await server.endSessions()
  await expect.poll(() => queue.receive({ timeoutMs: 300 }).catch(String)).toMatch(/^BackendUnavailableError/)
  await expect.poll(() => server.log).toContain(`authentication failed for user "${rig.schema}"`)
  password = 'new'
  await until('the worker listens', () => hasListener(server))
  await rig.client(server.url).enqueue('a', { id: 'a' })
  await expect.poll(() => worker.seen).toEqual(['a 1'])
})
