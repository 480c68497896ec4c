/** Runs the SQL of the page on operating PostgreSQL. */
import { readFileSync } from 'node:fs'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { changed, expectToWork, inTransactionOf, Rig } from '../../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const page = readFileSync(new URL('../../../../docs/manual/postgres-operating.md', import.meta.url), 'utf8')
const [grants, ...queries] = [...page.matchAll(/^```sql\n(.*?)^```$/gms)].map(([, sql]) => sql)
const server = await startPostgres()
afterAll(() => server.stop())

it('the grants are enough for a role that can create nothing', async () => {
  const rig = new Rig(onTestFinished)
  await server.query(`CREATE ROLE shop LOGIN PASSWORD 'shop'; REVOKE TEMPORARY ON DATABASE postgres FROM PUBLIC;
    ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON ROUTINES FROM PUBLIC`)
  await server.query(postgresSchema(rig.schema) + grants.replaceAll('millrace', rig.schema))
  const pool = rig.pool({ connectionString: changed(server.url, { username: 'shop', password: 'shop' }) })
  const queue = rig.client(pool)
  await expectToWork(queue)
  await inTransactionOf(pool, (client) => queue.enqueueWithin(client, 'a'))
  const delivery = await queue.receive()
  expect(await inTransactionOf(pool, (client) => delivery.ackWithin(client))).toBe('settled')
})

it('the queries show what the page says', async () => {
  const rig = new Rig(onTestFinished)
  const orders = rig.queue<{ sku: string }>(
    rig.backend(server.url, { schema: 'millrace' }),
    { consumer: 'ann' },
    'orders',
  )
  await orders.enqueueAll(['C-3', 'B-2', 'A-1'].map((sku) => ({ id: sku, payload: { sku } })))
  await (await orders.receive()).deadLetter('sold out')
  await orders.receive()
  const including = (row: object) => expect.arrayContaining([expect.objectContaining(row)])
  expect(await Promise.all(queries.map((query) => server.query(query)))).toMatchObject([
    including({ relname: 'messages' }),
    [{ id: 'B-2', consumer: 'ann', attempt: 1 }],
    [{ reason: 'sold out', count: '1' }],
    [{ id: 'A-1', state: 'ready', payload: '{"sku":"A-1"}' }],
  ])
})
