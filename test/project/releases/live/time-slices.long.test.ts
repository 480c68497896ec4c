/** A worker of the last release continues the imports that today's worker has released at the end of a time slice. */
import * as today from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { pause } from '../../../support/real-time.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { importFrom } from './process.ts'

ignoreStalls()

const [redis, postgres] = await Promise.all([startRedis(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))
const release = await importFrom(NEWEST, ['index', 'sources/postgres/index', 'sources/redis/index'])

const TENANTS = range(16).map((index) => `tenant-${index}`)
const ROWS = 200

it.each([
  ['Redis', redis.url, redisBackend, release.redisBackend],
  ['PostgreSQL', postgres.url, postgresBackend, release.postgresBackend],
])('on %s, each row is read and saved once', async (_, url, makeToday, makeOld) => {
  const name = `files-${crypto.randomUUID()}`
  const [read, saved]: string[][] = [[], []]
  const begun = new Set<string>()
  /** Until the last release joins, a row takes so long that no import can finish. */
  let rowMs = 500

  function workerOf({ Queue, checkpoint, flatMapPayload, mergeMap, pipe, runWorker }, makeBackend) {
    const backend = makeBackend(url)
    onTestFinished(() => backend.close())
    const files = new Queue(name, { backend, perKey: {}, leaseMs: 600_000, maxDeliveries: 1 })
    async function* rowsOf(tenant: string, { cursor = 0 }) {
      begun.add(tenant)
      for (const row of range(ROWS).slice(cursor)) {
        if (rowMs > 0) await pause(rowMs)
        read.push(`${tenant}/${row}`)
        yield* [`${tenant}/${row}`, checkpoint(row + 1)]
      }
    }
    const steps = [flatMapPayload(rowsOf, { resumable: true }), mergeMap(({ payload }) => saved.push(payload), 16)]
    return { files, run: () => runWorker(pipe(files.source({ until: 'idle' }), ...steps), { handleSignals: false }) }
  }

  const [newer, older] = [workerOf(today, makeToday), workerOf(release, makeOld)]
  await newer.files.enqueueAll(TENANTS.map((key) => ({ payload: key, key })))
  const running = newer.run()
  await until('all imports have had a time slice', () => begun.size === TENANTS.length)
  const joining = older.run()
  await until('the last release has claimed the released imports', async () => (await older.files.stats()).ready === 0)
  rowMs = 0

  const [, { acked }] = await Promise.all([running, joining])
  const all = TENANTS.flatMap((tenant) => range(ROWS).map((row) => `${tenant}/${row}`)).sort()
  expect(acked, 'the last release has finished imports').toBeGreaterThan(0)
  expect(read.sort()).toEqual(all)
  expect(saved.sort()).toEqual(all)
})
