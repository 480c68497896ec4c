/** A user replaces a video while a worker converts the old one, and that worker is killed. */
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import pg from 'pg'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'

const [redis, postgres] = await Promise.all([startRedis(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))
const program = await bundled(new URL('children/converter.ts', import.meta.url))

/** Each calls a method of the queue. */
const direct = (queue, method, ...args) => queue[method](...args)
async function inTransaction(queue, method, ...args): Promise<void> {
  const client = new pg.Client(postgres.url)
  await client.connect()
  await client.query('BEGIN')
  await queue[`${method}Within`](client, ...args)
  await client.query('COMMIT')
  await client.end()
}

describe.each([
  ['Redis', redis.url, redisBackend, direct],
  ['PostgreSQL', postgres.url, postgresBackend, direct],
  ['PostgreSQL, in transactions', postgres.url, postgresBackend, inTransaction],
])('on %s', (_, url, backendOf, call) => {
  it.each([
    'cancel new kill',
    'cancel kill new',
    'kill cancel new',
    'lost cancel new lost kill',
    'cancel lost cancel kill new lost',
  ])('after "%s", only the first enqueue after the last cancel runs, when the old claim has ended', async (steps) => {
    const backend = backendOf(url)
    onTestFinished(() => backend.close())
    const queue = queueOn(backend, { leaseMs: 2_000 })
    await queue.enqueue('old', { id: 'video' })
    const worker = new Child(program, [url, queue.name])
    await worker.hear()
    const { claimedAt } = await queue.explain('video')

    for (const step of steps.split(' '))
      if (step === 'kill') await worker.kill()
      else if (step === 'cancel') await call(queue, 'cancel', 'video')
      else await call(queue, 'enqueue', step, { id: 'video' })

    const delivery = await queue.receive()
    expect(delivery.payload).toBe('new')
    expect((await queue.explain('video')).claimedAt).toBeGreaterThanOrEqual(claimedAt + 1_999)
    await delivery.ack()
    await expectStats(queue, { ready: 0, delayed: 0, claimed: 0, ackedTotal: 1 })
  })
})
