/** Runs each sample of the page on BullMQ as a service would: see `service.real-time.ts`. */
import { Readable } from 'node:stream'
import type { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { afterAll, expect, it } from 'vitest'
import { moveJobs } from '../../../../examples/brokers/from-bullmq.js'
import { BullQueue } from '../../../support/clients/bullmq.js'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { Application, type Changes, PRINTED_JOBS, fromBullMq as page } from './application.real-time.ts'
import { streamEvents } from './events.real-time.ts'
import { evaluate, replaced, Samples } from './samples.ts'
import {
  DATE,
  DEAD,
  FAILING,
  ROWS,
  rowAt,
  runAsServices,
  type Service,
  SUCCEEDING,
  sorted,
} from './service.real-time.ts'

ignoreStalls()
const server = await startRedis({ appendOnly: true })
afterAll(() => server.stop())

const applicationOf = (service: Service) => new Application(service, () => redisBackend(server.url))
const start = (service: Service, changes?: Changes) => applicationOf(service).start(changes)
const outcomeOf = page.call('jobs.outcome(id)')
const MOVE = page.block('await moveJobs(')

async function asPrinted(service: Service): Promise<void> {
  const app = await start(service)
  const { jobs } = app
  const outcomes: Promise<unknown>[] = []
  await app.run(async (job) => {
    const { id } = await jobs.enqueue({ kind: 'pdf', ...job })
    outcomes[job.row] = outcomeOf({ jobs, id }).catch(String)
  })

  const done = (row) => ({ state: 'done', result: { row, at: DATE.toJSON() } })
  expect(await Promise.all(outcomes)).toEqual(ROWS.map((row) => (FAILING.includes(row) ? DEAD : done(row))))
  expect(await jobs.get('welcome-ada')).toMatchObject({ state: 'done', payload: { row: 7 }, attempts: 1 })
  expect(await jobs.stats()).toMatchObject({ ackedTotal: SUCCEEDING.length + PRINTED_JOBS, dead: FAILING.length })
  await app.stop()
}

/** Lists the open jobs again and again. Jobs start during a list, but end only between two lists. */
async function listing(service: Service): Promise<void> {
  const [open, missed] = [new Set<number>(), []]
  let checking: Promise<void> | undefined
  const perform = async ({ payload }) => {
    await checking
    return open.delete(payload.row) && service.perform(payload)
  }
  const app = await start(service, { names: { perform: (delivery) => 'at' in delivery.payload && perform(delivery) } })
  const check = async () => {
    const before = [...stored].filter((row) => open.has(row))
    const listed = await Readable.from(page.call('jobs.peek()')({ jobs: app.jobs })).toArray()
    const rows = new Set(listed.map(({ payload }) => payload.row))
    missed.push(...before.filter((row) => open.has(row) && !rows.has(row)))
  }
  const stored: number[] = []
  const running = app.run(async (job) => {
    open.add(job.row)
    await app.jobs.enqueue({ kind: 'pdf', ...job })
    stored.push(job.row)
  })
  while (service.calls.length < rowAt(22)) {
    checking = check()
    await checking
  }
  await running
  expect(missed).toEqual([])
  await app.stop()
}

async function withDefaults(service: Service): Promise<void> {
  const edit = (program: string) => replaced(program, /^ {2}(outlastOutages|drainMs|graceMs):.*\n/gm, '')
  const app = await start(service, { edit, queue: { perKey: {} } })
  await app.run((job) => app.jobs.enqueue({ kind: 'pdf', ...job }, { key: `tenant-${job.row % 50}` }))
  await app.stop()
}

async function completedHook(service: Service): Promise<void> {
  const completed: number[] = []
  const app = await start(service, {
    edit: (program) =>
      replaced(program, 'runWorker(perform', `runWorker(async (delivery) => {\n${page.block('await onCompleted(')}}`),
    names: { onCompleted: async (job) => 'at' in job && completed.push(job.row) },
  })
  await app.run()
  await app.stop()
  expect(sorted(completed)).toEqual(SUCCEEDING)
}

/** The printed schedule waits for the morning, so a second one has a slot each second. */
async function repeatableJobs(service: Service): Promise<void> {
  const ticks: unknown[] = []
  const more = `await schedules.set('tick', jobs, { kind: 'pdf', tick: DATE }, { everyMs: 1_000, overlap: 'skip' })`
  const app = await start(service, {
    edit: (program) => {
      const scheduling = replaced(program, 'const worker', `${page.block('new Schedules(')}${more}\nconst worker`)
      return replaced(scheduling, 'await backend.close()', 'await scheduler\nawait backend.close()')
    },
    names: { DATE, perform: ({ payload }) => ('at' in payload ? service.perform(payload) : ticks.push(payload.tick)) },
  })
  await app.run()
  ticks.length = 0
  await until('the schedule has sent a job after the outage', () => ticks.includes(DATE.toJSON()))
  await app.stop()
}

/** Holds the move back, so that the store dies in its middle. BullMQ numbers its jobs from 1. */
async function move(service: Service): Promise<void> {
  const oldQueue = new BullQueue(service.name, { connection: { url: server.url } })
  // BullMQ would print each failed attempt to reconnect.
  oldQueue.on('error', () => {})
  service.cleanUps.push(() => oldQueue.close())
  await oldQueue.addBulk(ROWS.map((row) => ({ name: 'pdf', data: { row, at: DATE } })))
  const getJob = oldQueue.getJob.bind(oldQueue)
  oldQueue.getJob = async (id: string) => {
    if (Number(id) > rowAt(30)) await service.outage.allAreReady.promise
    if (Number(id) > rowAt(50)) await service.outage.hasBegun.promise
    return getJob(id)
  }
  const app = await start(service)
  await evaluate(MOVE, { moveJobs, oldQueue, jobs: app.jobs })
  await service.untilIdle(app.jobs)
  expect(await oldQueue.count()).toBe(0)
  await app.stop()
}

/** Mails have three attempts. `then` checks what the queue has kept. */
function withOptions(changes: Changes, send, then = async (_jobs: Queue) => {}) {
  return async (service: Service) => {
    const app = await start(service, changes)
    await app.run((job) =>
      send({ jobs: app.jobs, payload: { kind: 'mail', attempts: 3, backoffMs: 5, ...job }, id: `${job.row}` }),
    )
    await then(app.jobs)
    await app.stop({ attempts: 3 })
  }
}

const enqueueWith = (options) => (given) => given.jobs.enqueue(given.payload, { id: given.id, ...options })
const expectStates = (done: string, dead: string) => async (jobs: Queue) => {
  const ids = [SUCCEEDING.at(-1), FAILING.at(-1)].map(String)
  expect(await Promise.all(ids.map((id) => outcomeOf({ jobs, id })))).toMatchObject([{ state: done }, { state: dead }])
}
const enqueueAll = page.call('jobs.enqueueAll([{ payload, id, delayMs, priority }])')

// The test of all documents runs this program.
page.block('mails.runWorker(')

runAsServices(server, {
  'the program runs each job once, and tells each outcome': asPrinted,
  'one list has each open job': listing,
  'with keys and the defaults of runWorker, it runs each job once': withDefaults,
  'the hook hears once of each completed job': completedHook,
  'a schedule goes on after the outage': repeatableJobs,
  'each client gets the 30 events of its job in their order, and then the outcome': (service) =>
    streamEvents(applicationOf(service), new Samples('topics').block("new Topic('job-news'")),
  'the move from BullMQ leaves no job behind, and stores none twice': move,
  'without a backoff, and with a global concurrency': withOptions(
    {
      worker: page.options('retry: { attempts, delayMs: 1 }'),
      queue: page.options('limits: { maxClaimed: n }', { n: 20 }),
    },
    page.call('jobs.enqueue(payload)'),
  ),
  'with a fixed backoff, a limiter and bulks, and without failed jobs': withOptions(
    {
      worker: page.options('retry: { attempts, delayMs: delay }', { delay: 5 }),
      queue: {
        ...page.options('rate: { limit, perMs }', { limit: 100, perMs: 100 }),
        history: undefined,
        retention: page.options('maxDead: 0'),
      },
    },
    (given) => enqueueAll({ ...given, delayMs: 5, priority: 1 }),
    expectStates('done', 'unknown'),
  ),
  'with a backoff for each job, and without completed jobs': withOptions(
    {
      worker: page.options('retry: { attempts, delayMs: (attempt, error, { payload }) => payload.backoffMs }'),
      queue: { history: undefined, ...page.options('retention: { outcomesMs: 0 }') },
    },
    enqueueWith(page.options("ifExists: 'again'")),
    expectStates('unknown', 'dead'),
  ),
  'with a deduplication, an ended job keeps its outcome': withOptions(
    {
      worker: {
        ...page.options('retry: { attempts, delayMs: (attempt, error) => ms }', { ms: 5 }),
        ...page.options('graceMs: 0'),
      },
    },
    enqueueWith(page.options("ifExists: 'keepOpen'")),
    expectStates('done', 'dead'),
  ),
  'a job that may replace a waiting one keeps its outcome': withOptions(
    { worker: page.options('retry: { attempts, delayMs: 1 }') },
    enqueueWith(page.options("ifExists: 'replace'")),
    expectStates('done', 'dead'),
  ),
  'a queue that keeps ended jobs for a minute tells their outcomes': withOptions(
    {
      worker: page.options('retry: { attempts, delayMs: 1 }'),
      queue: { history: undefined, ...page.options('retention: { outcomesMs: 60_000, deadMs: 60_000 }') },
    },
    enqueueWith({}),
    expectStates('done', 'dead'),
  ),
})

it('these recipes take each sample of the page', () => {
  expect(page.untaken).toEqual([])
})
