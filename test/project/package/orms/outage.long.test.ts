/** Stops a real PostgreSQL under the ORMs that wrap the errors of their driver. */
import { join } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { spawnGuarded } from '../../../support/servers/guarded-process.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { until } from '../../../support/wait.ts'
import { installOrms } from './install.real-time.ts'

const GOOD = Array.from({ length: 70 }, (_, n) => `sku-${n}`)
const BAD = 'connection timed out'
let program: string

beforeAll(async () => {
  program = join((await installOrms()).folder, 'save-orders.js')
})

it.each([
  ['Prisma 8', 'SqlConnectionError'],
  ['Prisma 7', 'P1001'],
  ['Sequelize', 'SequelizeConnectionRefusedError'],
])('under %s, a stopped PostgreSQL costs no attempt, and a bad row still dies', async (orm, refusal) => {
  const server = await startPostgres()
  onTestFinished(() => server.stop())
  const waitsFor = (event: string) => async () => (await server.sessions()).some((each) => each.wait_event === event)
  await server.query(`CREATE TABLE orders (sku text PRIMARY KEY CHECK (sku LIKE 'sku-%'))`)
  // The lock lasts until the shutdown, which so interrupts the first inserts.
  server.query('BEGIN; LOCK orders; SELECT pg_sleep(600)').catch(() => {})
  await until('the table is locked', waitsFor('PgSleep'))

  const worker = await spawnGuarded(process.execPath, [program, orm, server.url, ...GOOD, BAD])
  onTestFinished(() => void worker.signal('SIGKILL'))
  await until('an insert waits for the lock', waitsFor('relation'))
  await server.shutDown()
  await expect.poll(worker.output).toContain(`failed with ${refusal}`)
  await server.restart()

  await until('the worker has ended', () => worker.exitCode !== undefined)
  expect(worker.output()).toContain('70 saved, 1 dead')
  expect(await server.query('SELECT sku FROM orders')).toHaveLength(GOOD.length)
})
