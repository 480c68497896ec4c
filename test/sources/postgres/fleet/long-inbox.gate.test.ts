import { postgresSchema } from 'millrace/postgres'
import { VirtualTimeScheduler } from 'rxjs'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

it('a call waits for a long inbox for as long as the takeover goes on, and keeps its place behind it', async () => {
  const rig = new Rig(onTestFinished)
  await server.query(postgresSchema(rig.schema))
  // By the clock of the queue, each part of the takeover takes 4 s.
  const scheduler = new VirtualTimeScheduler(undefined, 0)
  const pool = rig.pool({ connectionString: server.url }).on('connect', (client) => {
    const query = client.query.bind(client)
    client.query = (statement, ...rest) => {
      if (/^CALL|store_exact/.test(statement.text) && String(statement.values).includes('"taken":[')) {
        scheduler.maxFrames += 4_000
        scheduler.schedule(() => {}, 4_000)
        scheduler.flush()
      }
      return query(statement, ...rest)
    }
  })
  const queue = rig.queue(Object.assign(rig.backend(pool), { scheduler }), {}, 'jobs')
  await queue.stats()
  await server.query(`SELECT count(${rig.schema}.enqueue('jobs', '1', id => n::text)) FROM generate_series(1, 4000) n`)
  expect(await queue.enqueue(2, { id: '4000' })).toEqual({ id: '4000', status: 'duplicate' })
  expect(scheduler.now()).toBeGreaterThan(10_000)
})

it('a takeover reads no more of a large commit than it can store, because each renewal waits for that read', async () => {
  const rig = new Rig(onTestFinished)
  const counts: number[] = []
  const pool = rig.pool({ connectionString: server.url }).on('connect', (client) => {
    client.connection.on('dataRow', ({ fields }) => counts.push(String(fields).split('base64').length - 1))
  })
  const queue = rig.queue(rig.backend(pool), {}, 'jobs')
  const session = await rig.session(server.url)
  await session.query('BEGIN')
  await queue.enqueueAllWithin(
    session,
    Array.from({ length: 3_000 }, (_, payload) => ({ payload })),
  )
  await session.query('COMMIT')
  expect([await queue.size(), Math.max(...counts)]).toEqual([3_000, 1_000])
})
