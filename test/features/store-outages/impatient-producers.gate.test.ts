/** Enqueues with a timeout. Behind a backlog, the oldest enqueue is always about to give up. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { faultyBackend, marbles } from 'millrace/testing'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { stopAt, upTo, wait } from '../../support/pipelines.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { viewOf } from '../../support/workflow/world.ts'

it('enqueues succeed again after an outage, although each answer comes too late for the oldest', () =>
  marbles(async ({ scheduler }) => {
    const store = faultyBackend(memoryBackend({ scheduler }))
    const backend = viewOf(store, (_, call) => call().finally(() => wait(50)))
    const queue = new Queue('q', { backend })
    await queue.size()
    const outage = store.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    void wait(1_500).then(() => outage.remove())
    const ends = await Promise.allSettled(
      upTo(300).map((n) => wait(10 * n).then(() => queue.enqueue(n, { signal: stopAt(1_000) }))),
    )
    expect(ends.slice(100).filter(({ status }) => status === 'rejected')).toHaveLength(0)
  }))

it('PostgreSQL stores a backlog of enqueues, although one gives up in each wait for a connection', async () => {
  const server = await startPostgres()
  const pool = new pg.Pool({ connectionString: server.url })
  const queue = new Queue('q', { backend: postgresBackend(pool) })
  onTestFinished(() =>
    queue
      .close()
      .then(() => pool.end())
      .finally(() => server.stop()),
  )
  await queue.enqueue(-1)
  await queue.purge()
  const callers = upTo(50).map(() => new AbortController())
  const enqueues = callers.map(({ signal }, n) => queue.enqueue(n, { signal }))
  pool.on('acquire', () => callers.shift()?.abort())
  const ends = await Promise.allSettled(enqueues)
  expect(ends.slice(5).filter(({ status }) => status === 'rejected')).toHaveLength(0)
  // The first enqueue was not sent, and the second was on its way.
  expect((await queue.peekPage({ state: 'ready' })).items.map(({ payload }) => payload)).toEqual(upTo(50).slice(1))
})
