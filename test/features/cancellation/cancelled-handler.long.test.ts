/** On each real store, a handler that ignores `queue.cancel` keeps its claim across several leases, and its late settlement has no effect. */
import Database from 'better-sqlite3'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import pg from 'pg'
import { expect, it } from 'vitest'
import { elapse } from '../../support/real-time.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

const stores = await startStores({ withPostgres: true })
ignoreStalls()

const LEASE_MS = 3_000

/** Cancels a running job, and enqueues its successor. The old handler then works for two more leases, and calls `settle`. */
async function cancelAndReplace(backend, settle) {
  const jobs = new Queue('jobs', { backend, leaseMs: LEASE_MS })
  const published = new Queue('published', { backend })
  const [log, started, stop] = [[], Promise.withResolvers(), new AbortController()]
  let settlement: string | undefined
  async function handle(job) {
    log.push(`${job.payload} starts`)
    if (job.payload === 'new') return
    const aborted = new Promise((resolve) => job.signal.addEventListener('abort', resolve))
    started.resolve()
    await aborted.then(() => elapse(2 * LEASE_MS))
    log.push('old settles')
    settlement = await settle(job, published)
  }
  const working = jobs.runWorker(handle, { concurrency: 2, signal: stop.signal, handleSignals: false })
  await jobs.enqueue('old', { id: 'a' })
  await started.promise.then(() => jobs.cancel('a'))
  await jobs.enqueue('new', { id: 'a' })
  await jobs.idle().finally(() => stop.abort())
  await working
  expect(log).toEqual(['old starts', 'old settles', 'new starts'])
  expect(settlement).toBe('stale')
  expect(await jobs.stats()).toMatchObject({ cancelledTotal: 1, ackedTotal: 1, claimed: 0 })
  expect(await published.size()).toBe(0)
}

it.each(['memory', 'sqlite', 'redis', 'postgres', 'etcd'])(
  'on %s, the successor waits, and a late forward has no effect',
  (kind) =>
    cancelAndReplace(kind === 'memory' ? memoryBackend() : stores.empty(kind).backend(), (job, published) =>
      job.forward(published, 'old'),
    ),
)

it('on SQLite, a late ackIn has no effect', async () => {
  const db = new Database(new URL(stores.empty('sqlite').url).pathname)
  await using backend = sqliteBackend(db)
  await cancelAndReplace(backend, (job) => db.transaction(() => job.ackIn(db))())
})

it('on PostgreSQL, a late ackWithin has no effect', async () => {
  const store = stores.empty('postgres')
  const client = new pg.Client(store.url)
  await client.connect()
  await cancelAndReplace(store.backend(), async (job) => {
    await client.query('BEGIN')
    const settlement = await job.ackWithin(client)
    await client.query('COMMIT')
    return settlement
  }).finally(() => client.end())
})
