/** The work of one client must not hold other clients up. */
import { Socket } from 'node:net'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { idsOf } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'
import { idleMember, nextWaits } from './member.ts'

ignoreStalls()

const server = await startPostgres({ settings: { max_prepared_transactions: 2, autovacuum: 'off' } })
afterAll(() => server.stop())

it('a transaction with enqueues can be prepared, and a worker wakes although the producer has gone', async () => {
  const rig = new Rig(onTestFinished)
  const worker = await idleMember(rig.backend(server.url))
  const [producer, session] = [rig.client(server.url), await rig.session(server.url)]
  await producer.stats()
  await session.query('BEGIN')
  await producer.enqueueWithin(session, 'a')
  await session.query(`PREPARE TRANSACTION 'a'`)
  await session.query(`BEGIN; SELECT ${rig.schema}.enqueue('jobs', '1'); PREPARE TRANSACTION 'b'`)
  await producer.close()
  for (const name of 'ab') await session.query(`COMMIT PREPARED '${name}'`)
  expect(await nextWaits([worker])).toEqual([0])
  expect(await worker.claim(3)).toHaveLength(2)
})

it('a renewal and an ack pass a large commit, but a read sees all of the commit', async () => {
  const rig = new Rig(onTestFinished)
  const worker = await idleMember(rig.backend(server.url))
  const [producer, session] = [rig.client(server.url), await rig.session(server.url)]
  await producer.enqueue('running')
  const { id, token } = await worker.one()
  await session.query('BEGIN')
  await producer.enqueueAllWithin(
    session,
    idsOf(4_000).map((payload) => ({ payload })),
  )
  await producer.close()
  await session.query('COMMIT')
  const stats = worker.stats()
  expect(await worker.driver.renew([{ id, token, leaseMs: 30_000 }])).toMatchObject([{ state: 'renewed' }])
  await worker.driver.settle([{ id, token, kind: 'ack' }], worker.token())
  expect(await stats).toMatchObject({ ready: 4_000, claimed: 0 })
})

it('finds each entry at once with plans from an empty, vacuumed inbox', async () => {
  const rig = new Rig(onTestFinished)
  const pool = rig.pool({ connectionString: server.url, max: 1 })
  const queue = rig.client(pool)
  const entry = `'{"messages":[],"proposed":{"codec":"json"}}'`
  async function pass(count) {
    await server.query(
      `SELECT ${rig.schema}.enqueue_within('jobs', ${entry}, 'null', '') FROM generate_series(1, ${count})`,
    )
    await queue.stats()
  }
  await queue.enqueue('a')
  await pass(1)
  await server.query(`VACUUM ANALYZE ${rig.schema}.inbox`)
  await pass(1)
  await pass(500)
  await pool.query('SELECT pg_stat_force_next_flush()')
  const { rows } = await pool.query('SELECT sum(idx_tup_read)::int FROM pg_stat_user_indexes WHERE schemaname = $1', [
    rig.schema,
  ])
  expect(rows[0].sum).toBeLessThan(20 * 500)
})

it('the server ends a client that stalls inside a request while it holds the lock', async () => {
  const rig = new Rig(onTestFinished)
  const other = rig.client(server.url)
  await other.enqueue('a')
  let hasStalled = false
  /** Sends half of the call that reorders the queue. From then on it is as silent as the socket of a frozen process. */
  class StallingSocket extends Socket {
    override connect(...values) {
      super.connect(...values)
      this.write = (data, ...rest) => {
        if (hasStalled || !data.includes('has_new_order')) return super.write(data, ...rest)
        hasStalled = true
        Object.assign(this, { write: () => true, end: () => this, destroy: () => this })
        rig.defer(() => void super.destroy())
        return super.write(data.subarray(0, data.length >> 1))
      }
      return this
    }
  }
  const stalling = rig.client(rig.pool({ connectionString: server.url, stream: () => new StallingSocket() }))
  const configured = stalling.configure({ perKey: { concurrency: 1 } }).catch(() => {})
  await until('the client stalls', () => hasStalled)
  expect(await other.enqueue('b')).toMatchObject({ status: 'enqueued' })
  await configured
})

it('a call under the lock keeps quotes, dollar signs and backslashes', async () => {
  const rig = new Rig(onTestFinished)
  const queue = rig.queue(rig.backend(server.url), {}, `it's $$ \\$ $1`)
  await queue.enqueue('a')
  await queue.configure({ perKey: { concurrency: 1 } })
  expect(await server.query(`SELECT settings::json->'perKey'->'concurrency' AS n FROM ${rig.schema}.queues`)).toEqual([
    { n: 1 },
  ])
})
