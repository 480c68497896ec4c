/** Counts the requests and the statements of a store for one message of the recommended path, whose handler waits. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { Redis } from 'ioredis'
import * as millrace from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import pg from 'pg'
import { expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { waitingHandlers } from './waiting-handlers.ts'

const LANES = 50
const MESSAGES = 4_000

/** A request is a call to the server, or a commit of SQLite. The budgets leave room for renewals, reports and clean-ups. */
const BUDGETS = {
  sqlite: { requests: 0.023, statements: 4.4 },
  redis: { requests: 0.1, statements: 2.8 },
  postgres: { requests: 0.026, statements: 0.45 },
}

const STORES = {
  async sqlite() {
    const backend = sqliteBackend(join(mkdtempSync(join(tmpdir(), 'millrace-')), 'q.db'))
    const statement = Object.getPrototypeOf(new Database(':memory:').prepare('SELECT 1'))
    const spies = ['run', 'get', 'all'].map((method) => vi.spyOn(statement, method))
    async function count() {
      const all = spies.flatMap(({ mock }) => mock.contexts)
      const lookups = all.filter(({ source }) => source.includes('key_limits')).length
      return { lookups, requests: all.filter(({ source }) => source === 'COMMIT').length, statements: all.length }
    }
    return { backend, count }
  },
  async redis() {
    const server = await startRedis()
    const admin = new Redis(server.url)
    onTestFinished(() => Promise.all([admin.disconnect(), server.stop()]))
    async function count() {
      const info = await admin.info('commandstats')
      const sum = (pattern) => [...info.matchAll(pattern)].reduce((total, [, calls]) => total + Number(calls), 0)
      return {
        lookups: sum(/_hget:calls=(\d+)/g),
        requests: sum(/_eval\w*:calls=(\d+)/g),
        statements: sum(/:calls=(\d+)/g),
      }
    }
    return { backend: redisBackend(server.url), count }
  },
  async postgres() {
    const settings = { shared_preload_libraries: 'pg_stat_statements', 'pg_stat_statements.track': 'all' }
    const server = await startPostgres({ settings })
    onTestFinished(() => server.stop())
    await server.query('CREATE EXTENSION pg_stat_statements')
    const sums = `SELECT sum(calls) FILTER (WHERE toplevel)::int AS requests, sum(calls)::int AS statements FROM pg_stat_statements`
    return { backend: postgresBackend(server.url), count: async () => (await server.query(sums))[0] }
  },
}

it.for(Object.keys(STORES))('a message on %s stays within its budget', async (store) => {
  onTestFinished(() => vi.restoreAllMocks())
  const { backend, count } = await STORES[store]()
  onTestFinished(() => backend.close())
  const round = waitingHandlers({ millrace, backend }, LANES, MESSAGES)
  await round.prepare()
  // Time stands still. Otherwise a busy machine would cut the batches short.
  const { now } = performance
  const frozenAt = performance.now()
  performance.now = () => frozenAt
  onTestFinished(() => void Object.assign(performance, { now }))
  const before = await count()
  await round.run()
  const after = await count()

  for (const [figure, budget] of Object.entries(BUDGETS[store]))
    expect.soft((after[figure] - before[figure]) / MESSAGES, figure).toBeLessThanOrEqual(budget)
})

it('a lone run of three closures on postgres, whose caller awaits its result, stays within its budget of calls', async () => {
  const server = await startPostgres()
  const backend = postgresBackend(server.url)
  onTestFinished(() => backend.close().finally(() => server.stop()))
  const workflow = new Workflow('w', { backend })
  const stop = new AbortController()
  async function threeClosures(run) {
    for (const name of ['a', 'b', 'c']) await run.do(name, () => 1)
  }
  const working = workflow.work(threeClosures, { signal: stop.signal })
  const query = vi.spyOn(pg.Client.prototype, 'query')
  onTestFinished(() => query.mockRestore())
  const calls: number[] = []
  for (const _ of range(10)) {
    query.mockClear()
    await workflow.outcome((await workflow.start(null)).id)
    calls.push(query.mock.calls.length)
  }
  stop.abort()
  await working

  // The first run makes the schema, and others meet a poll or a report.
  expect(Math.min(...calls)).toBeLessThanOrEqual(13)
})

it.for(['sqlite', 'redis'])('a claim on %s reads as much with 100,000 limits of keys as with ten', async (store) => {
  onTestFinished(() => vi.restoreAllMocks())
  const { backend, count } = await STORES[store]()
  onTestFinished(() => backend.close())
  const queue = new millrace.Queue('q', { backend, perKey: { concurrency: 2 } })
  await queue.enqueueAll(range(500).map((payload) => ({ payload, key: `k${payload % 10}` })))
  const driver = backend.open('q', { close: () => driver.close() })
  let seq = 0
  const token = () => ({ session: 'counted', seq: ++seq, floor: seq })
  const setLimits = (numbers: number[], limits) => Promise.all(numbers.map((n) => driver.setKeyLimits(`k${n}`, limits)))
  /** The single records that the claim and the ack of ten messages read. Some rounds also tidy up, so the cheapest counts. */
  async function cost(): Promise<number> {
    vi.clearAllMocks()
    const costs: number[] = []
    for (const _ of range(5)) {
      const before = await count()
      const { claims } = await driver.claim({ token: token(), max: 10, leaseMs: 600_000, take: false, consumer: 'c' })
      await driver.settle(
        claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
        token(),
      )
      costs.push((await count()).lookups - before.lookups)
    }
    return Math.min(...costs)
  }

  const withNone = await cost()
  await setLimits(range(10), { concurrency: 20 })
  const withTen = await cost()
  expect(withTen - withNone).toBe(20)
  await setLimits(range(10), null)
  expect(await cost()).toBe(withNone)
  for (const page of range(100)) await setLimits(range(1_000, 1_000 * page), { concurrency: 20 })
  expect(await cost()).toBe(withTen)
})
