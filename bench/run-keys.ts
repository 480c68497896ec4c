// The cost of a start beside 100 000 queued runs, if these have ten keys or 100 000.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Backend } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import { startPostgres } from '../test/support/servers/postgres/server.js'
import { startRedis } from '../test/support/servers/redis-server.js'
import { runBench } from './support/runner.js'
import { type Contender, timed } from './support/scenario.js'
import { scaled } from './support/trial.js'

const QUEUED = scaled(100_000)
const STARTS = scaled(2_000)
/** So both contenders change as many keys in one call. With more, the ten keys would share their writes. */
const AT_ONCE = 10

const folder = mkdtempSync(join(tmpdir(), 'millrace-run-keys-'))
const [redis, postgres] = await Promise.all([startRedis(), startPostgres({ settings: { synchronous_commit: 'off' } })])

const STORES: Record<string, (keys: number) => Backend> = {
  SQLite: (keys) => sqliteBackend(join(folder, `${keys}.db`), { durability: 'normal' }),
  PostgreSQL: () => postgresBackend(postgres.url),
  Redis: () => redisBackend(redis.url),
}

function withKeys(backend: Backend, name: string, keys: number): Contender {
  const workflow = new Workflow(name, { backend, perKey: { concurrency: 1 } })
  let started = 0
  const start = async (count: number, atOnce: number): Promise<void> => {
    for (let done = 0; done < count; done += atOnce) {
      const length = Math.min(atOnce, count - done)
      await Promise.all(Array.from({ length }, () => workflow.start(null, { key: `customer-${started++ % keys}` })))
    }
  }
  return {
    name,
    setUp: () => start(QUEUED, 500),
    run: () => timed(STARTS, () => start(STARTS, AT_ONCE)),
    tearDown: () => backend.close(),
  }
}

await runBench({
  title: 'starts of runs, by the number of keys',
  payload: 'null',
  durability: 'normal in SQLite, none on PostgreSQL and Redis',
  packages: ['millrace', 'better-sqlite3', 'pg', 'ioredis'],
  scenarios: Object.entries(STORES).map(([store, open]) => ({
    title: `${store}: ${STARTS} starts beside ${QUEUED} queued runs, ${AT_ONCE} at once`,
    baseline: 'ten keys',
    goal: { contender: 'a key for each run', ratio: 0.9 },
    contenders: [withKeys(open(10), 'ten keys', 10), withKeys(open(QUEUED), 'a key for each run', QUEUED)],
  })),
})
await Promise.all([redis.stop(), postgres.stop()])
rmSync(folder, { recursive: true })
