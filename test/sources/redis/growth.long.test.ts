/** The bytes that Millrace keeps and writes on Redis grow no faster than each dimension of a program. */
import { merge, mergeMap, pipe, runWorker } from 'millrace'
import { Schedules } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { infoOf, numberIn } from '../../support/servers/redis-info.ts'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { holdingTime, skip, skipDuring } from '../../support/steady-time.ts'

ignoreStalls()

/** Redis rounds each allocation up, and changes the encoding of a large hash or set. A square would give 100. */
const MAX_GROWTH = 13
const REPORT_MS = 5_000

const nameOf = (index: number) => String(index).padStart(5, '0')
const jobs = (count: number, keys = 0) =>
  upTo(count).map((index) => ({ payload: 0, ...(keys > 0 && { key: nameOf(index % keys) }) }))
const queuesOn = (url: string, count: number) => {
  const backend = backendOn(url)
  return upTo(count).map((index) => queueOn(backend, {}, nameOf(index)))
}
const oneEach = (queues) => ({ queues, flows: queues.map((queue) => [queue]) })

/** Each makes the queues of a program of this size, and lists the queues that each of its workers reads. */
const PROGRAMS = {
  queues: [10, (url, size) => oneEach(queuesOn(url, size))],
  'sources of a merge': [
    30,
    (url, size) => {
      const queues = queuesOn(url, size)
      return { queues, flows: [queues] }
    },
  ],
  workers: [5, (url, size) => oneEach(upTo(size).flatMap(() => queuesOn(url, 1)))],
  keys: [
    200,
    async (url, size) => {
      const queue = queueOn(backendOn(url), { perKey: { concurrency: 1, maxLength: 100 } })
      await queue.enqueueAll(jobs(2 * size, size))
      await queue.enqueueAll(jobs(size, size).map((job) => ({ ...job, delayMs: 3_600_000 })))
      return oneEach([queue])
    },
  ],
  schedules: [
    150,
    async (url, size, signal) => {
      const backend = backendOn(url)
      const [queue, schedules] = [queueOn(backend), new Schedules('all', { backend })]
      for (const name of upTo(size).map(nameOf)) await schedules.set(name, queue, 0, { everyMs: 1e12 })
      for (const name of upTo(size).map(nameOf)) await schedules.runNow(name)
      return { ...oneEach([queue]), others: schedules.runWorker({ signal }) }
    },
  ],
  'bytes of a result': [20_000, (url, size) => ({ ...oneEach(queuesOn(url, 1)), result: 'x'.repeat(size) })],
} as const

/** Polls without a timer, because time stands still. */
async function untilRead(read: () => Promise<boolean>): Promise<void> {
  while (!(await read()));
}

/** Gives each queue object five jobs, and runs the workers until they are idle and have reported once. */
async function bytesOf(program, size: number) {
  const server = await freshServer({ args: ['--appendonly', 'yes', '--auto-aof-rewrite-percentage', '0'] })
  const redis = inspect(server)
  const sumOver = async (pattern: string, read) =>
    (await Promise.all((await redis.keys(pattern)).map(read))).reduce((sum, each) => sum + each, 0)
  const stop = new AbortController()
  const { queues, flows, result, others } = await program(server.url, size, stop.signal)
  for (const queue of queues) await queue.enqueueAll(jobs(5))

  return holdingTime(async () => {
    const options = { signal: stop.signal, reportEveryMs: REPORT_MS }
    const handler = mergeMap((delivery) => delivery.ack(result), 8)
    const workers = flows.map((read) => runWorker(pipe(merge(read.map((queue) => queue.source())), handler), options))
    for (const queue of queues) await untilRead(() => queue.stats().then(({ ready, claimed }) => ready + claimed === 0))
    skip(REPORT_MS)
    const countReports = () => sumOver('*flow-reports*:delayed', (key) => redis.zcard(key))
    await untilRead(async () => (await countReports()) === flows.flat().length)
    const kept = await sumOver('*', (key) => redis.memory('USAGE', key, 'SAMPLES', 0))
    const written = numberIn(infoOf(await redis.info('persistence')), 'aof_current_size')
    stop.abort()
    await skipDuring(Promise.all([...workers, others]))
    return { kept, written }
  })
}

it.each(Object.entries(PROGRAMS))(
  'ten times the %s take about ten times the bytes at most',
  async (_, [size, program]) => {
    const [small, large] = [await bytesOf(program, size), await bytesOf(program, 10 * size)]
    expect(large.kept / small.kept, 'kept').toBeLessThan(MAX_GROWTH)
    expect(large.written / small.written, 'written').toBeLessThan(MAX_GROWTH)
  },
)
