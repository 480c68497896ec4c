/** Runs each sample of the page on pg-boss as a service would: see `service.real-time.ts`. */
import { Readable } from 'node:stream'
import { json, Queue, Topic } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { afterAll, expect, it } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { Application, type Changes } from './application.real-time.ts'
import { replaced, Samples } from './samples.ts'
import { FAILING, LANES, LEASE_MS, runAsServices, type Service, sorted } from './service.real-time.ts'

ignoreStalls()
const server = await startPostgres({ settings: { max_connections: 400 } })
afterAll(() => server.stop())

const page = new Samples('from-pg-boss')
const applicationOf = (service: Service) => new Application(service, () => postgresBackend(server.url))
const DEFAULTS = {
  ...page.options('retry: { attempts, delayMs: ms }', { ms: 0 }),
  ...page.options('timeoutMs: 900_000, graceMs: 0'),
  ...page.options('drainMs: 30_000'),
}
const BACKOFF =
  'retry: { attempts, delayMs: (attempt) => Math.min(maxMs, ms * 2 ** (attempt - 1) * (1 + Math.random())) }'
const edit = (program: string) =>
  replaced(program, /^const attempts = .*/m, page.take('const attempts = ({ payload }) => payload.attempts'))
const enqueue = page.call('queue.enqueue(payload)')

/** The program for BullMQ with the defaults of pg-boss, under which a job has three attempts. `optionsOf` gives the options of a row. */
function withPgBossDefaults(queue?: Changes['queue'], optionsOf?: (row: number) => object) {
  return async (service: Service) => {
    const app = await applicationOf(service).start({ edit, queue, worker: DEFAULTS })
    await app.run((job) => app.jobs.enqueue({ kind: 'mail', attempts: 3, ...job }, optionsOf?.(job.row)))
    await app.stop({ attempts: 3 })
  }
}

async function deadLetterQueue(service: Service): Promise<void> {
  const app = applicationOf(service)
  const failedJobs = new Queue(`${service.name}-failed`, { backend: app.backend() })
  await app.start({
    edit,
    worker: {
      ...DEFAULTS,
      ...page.options(BACKOFF, { ms: 5, maxMs: 100 }),
      ...page.options('deadLetter: { to: failedJobs }', { failedJobs }),
    },
  })
  await app.run((job) => enqueue({ queue: app.jobs, payload: { kind: 'mail', attempts: 3, ...job } }))
  const letters = await Readable.from(failedJobs.peek()).toArray()
  expect(sorted(letters.map(({ payload }) => payload.row))).toEqual(FAILING)
  await app.stop({ attempts: 3 })
}

async function subscriber(service: Service): Promise<void> {
  const app = applicationOf(service)
  const options = page.options('codec: json({ strict: false }), waitForStoreMs: 3_600_000', { json })
  const open = () => new Topic(service.name, { backend: app.backend(), leaseMs: LEASE_MS, ...options })
  const [topic, group] = [open(), await open().group('mail')]
  const stop = new AbortController()
  const worker = group.runWorker(({ payload }) => service.perform(payload), {
    ...DEFAULTS,
    concurrency: LANES,
    signal: stop.signal,
  })
  await service.produce((job) => topic.publish(job))
  await service.untilIdle(group)
  stop.abort()
  await worker
  service.expectCalls(25)
}

/** No two rows are the same job, so each must run. A key has every fiftieth row. */
const byId = (options?: object) => (row: number) => ({ id: `job-${row}`, ...options })
const byKey = (row: number) => ({ key: `tenant-${row % 50}` })

runAsServices(server, {
  'the program runs each job once, and a failing job three times': withPgBossDefaults(),
  'the queue for dead letters gets each failed job after its backoffs': deadLetterQueue,
  'a subscriber gets each event': subscriber,
  'under the policy exclusive': withPgBossDefaults({}, byId(page.options("ifExists: 'keepOpen'"))),
  'under the policy singleton': withPgBossDefaults(
    page.options("perKey: { concurrency: 1, whenFailed: 'pass' }"),
    byKey,
  ),
  'under the policy key_strict_fifo': withPgBossDefaults(page.options('perKey: { concurrency: 1 }'), byKey),
  'under the policies stately and short': withPgBossDefaults({}, byId(page.options("ifExists: 'again'"))),
})

it('these recipes take each sample of the page', () => {
  expect(page.untaken).toEqual([])
})
