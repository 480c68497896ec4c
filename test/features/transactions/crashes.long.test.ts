import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { pause } from '../../support/real-time.ts'
import { scaled } from '../../support/scale.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'

ignorePostgresStalls()

const ignore = () => {}

it('each committed order gets exactly one parcel, through rollbacks and crashes of the server', {
  timeout: scaled(200_000),
}, async () => {
  const server = await startPostgres()
  const pool = new pg.Pool({ connectionString: server.url, max: 20 }).on('error', ignore)
  pool.on('connect', (client) => client.on('error', ignore))
  const options = { leaseMs: 1_000, maxDeliveries: 1_000, perKey: { concurrency: 1 }, onWarning: ignore }
  const queues = range(3).map(() => new Queue<number>('orders', { backend: postgresBackend(server.url), ...options }))
  const stop = new AbortController()
  let [transactions, orders, parcels, isOrdering] = [0, 0, 0, true]
  await server.query('CREATE TABLE orders (number int); CREATE TABLE parcels (number int)')

  async function transact(work) {
    const client = await pool.connect()
    try {
      await client.query('BEGIN')
      await work(client)
      await client.query(++transactions % 7 === 0 ? 'ROLLBACK' : 'COMMIT')
      client.release()
    } catch (error) {
      client.release(true)
      throw error
    }
  }
  const order = (queue, number) =>
    transact(async (client) => {
      await queue.enqueueWithin(client, number, { key: `k${number % 20}` })
      await client.query('INSERT INTO orders VALUES ($1)', [number])
    })
  const ship = (delivery) =>
    transact(async (client) => {
      if ((await delivery.ackWithin(client)) !== 'settled') throw new Error('the claim has ended')
      await client.query('INSERT INTO parcels VALUES ($1)', [delivery.payload])
      parcels += 1
    })
  const ordering = queues.map(async (queue) => {
    while (isOrdering)
      await order(queue, ++orders)
        .catch(ignore)
        .then(() => pause(20))
  })
  const working = queues.map((queue) => queue.work(ship, { concurrency: 3, retry: () => 0, signal: stop.signal }))
  onTestFinished(async () => {
    isOrdering = false
    stop.abort()
    await Promise.allSettled([...ordering, ...working])
    await Promise.all([...queues.map((queue) => queue.close()), pool.end()])
    await server.stop()
  })

  for (const _ of range(scaled(3))) {
    const goal = parcels + 100
    await expect.poll(() => parcels).toBeGreaterThan(goal)
    await server.kill()
    await server.restart()
  }
  isOrdering = false
  await Promise.all(ordering)
  await expect.poll(() => queues[0].stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })
  const placed = await server.query('TABLE orders ORDER BY 1')
  expect(await server.query('TABLE parcels ORDER BY 1')).toEqual(placed)
  expect(await queues[0].stats()).toMatchObject({ enqueuedTotal: placed.length, ackedTotal: placed.length })
})
