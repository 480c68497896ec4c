/**
 * Runs the producer and all workers of one entrant. The workers share this process, so that sixteen of them fit on a
 * small machine, and run warm code.
 */
import { randomInt, randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../test/support/wait.ts'
import { numbers, sum } from '../numbers.ts'
import { serve } from '../remote.ts'
import { quantile } from '../statistics.ts'
import { scaled } from '../trial.ts'
import { type JobOptions, type Library, libraryOf, type Producer } from './clients.ts'
import { type Entrant, KEYS, LANES, LOADS, type Load, MEAN_JOB_MS } from './loads.ts'

/** The producer keeps so many open jobs for each lane. That is enough for a prefetch and for the delayed jobs. */
const JOBS_PER_LANE = 2 + scaled(8)
const BATCH = 200

/** The figures of one window. A job is one call of the handler. */
export type Window = Readonly<
  Record<'jobs' | 'share' | 'cpuMs' | 'loop' | 'enqueueMs' | 'slowEnqueueMs' | 'failedEnqueues', number>
>

let load: Load
let slow: number
let library: Library
let producer: Producer
let workers = 0
let openJobs = 0
const calls: { readonly beganAt: number; readonly ms: number }[] = []
const enqueues: { readonly ms: number; readonly hasFailed: boolean }[] = []

function newJob(): JobOptions {
  openJobs += 1
  return {
    ...(load.perKey && { key: `tenant-${randomInt(KEYS)}` }),
    ...(load.isTracked && { id: randomUUID() }),
    ...(load.hasRetries && Math.random() < 0.1 && { delayMs: Math.ceil(1_000 * slow * Math.random()) }),
  }
}

async function handle(reportProgress?: () => unknown): Promise<void> {
  const ms = Math.round((MEAN_JOB_MS * slow * (1 + 4 * Math.random())) / 3)
  calls.push({ beganAt: performance.now(), ms })
  await Promise.all([sleep(ms), load.isTracked && sleep(ms / 2).then(reportProgress)])
  if (load.hasRetries && Math.random() < 0.05) throw new Error('the load fails this attempt')
  openJobs -= 1
}

async function enqueue(): Promise<void> {
  const sentAt = performance.now()
  const hasFailed = await producer.add(newJob()).then(
    () => false,
    () => true,
  )
  if (hasFailed) openJobs -= 1
  enqueues.push({ ms: performance.now() - sentAt, hasFailed })
}

/** Jobs arrive at random at the ideal rate, and none waits for another. While the backlog is full, they are left out. */
async function produce(): Promise<never> {
  for (let dueAt = performance.now(); ;) {
    const lanes = workers * LANES
    dueAt -= ((MEAN_JOB_MS * slow) / lanes) * Math.log(1 - Math.random())
    if (dueAt > performance.now()) await sleep(dueAt - performance.now())
    if (openJobs < lanes * JOBS_PER_LANE) void enqueue()
  }
}

const verbs = {
  async open(entrant: Entrant, url: string, queue: string): Promise<void> {
    load = LOADS[entrant.load]
    slow = entrant.slow
    library = await libraryOf(entrant, queue)
    producer = await library.startProducer(url)
    // Each worker of a peer may listen for the end of the process.
    process.setMaxListeners(0)
  },

  /** Tops the backlog up for a fleet of that size. */
  async fill(size: number): Promise<void> {
    for (let left = size * LANES * JOBS_PER_LANE - openJobs; left > 0; left -= BATCH)
      await producer.addAll(numbers(Math.min(left, BATCH)).map(newJob))
  },

  /** Adds workers until the fleet has that size. They start at different times, so that their jobs end apart. */
  async grow(size: number, url: string): Promise<void> {
    const starts = numbers(size - workers).map(async () => {
      await sleep(scaled(MEAN_JOB_MS) * slow * Math.random())
      await library.startWorker(url, handle)
    })
    await Promise.all(starts)
    const isFirst = workers === 0
    workers = size
    if (isFirst) void produce()
  },

  /** Measures for `ms`. A fleet that is very slow gets longer, until it has done a job for each lane. */
  async measure(ms: number): Promise<Window> {
    const [beganAt, cpu, loop] = [performance.now(), process.cpuUsage(), performance.eventLoopUtilization()]
    const earlierCalls = calls.length
    enqueues.length = 0
    await sleep(ms)
    await until('the fleet does its jobs', () => calls.length - earlierCalls > workers * LANES && enqueues.length > 0)
    const endedAt = performance.now()
    const { user, system } = process.cpuUsage(cpu)
    // A call counts with its planned time, so a late timer does not pass for work.
    const workMs = calls.map((call) => Math.min(endedAt, call.beganAt + call.ms) - Math.max(beganAt, call.beganAt))
    const enqueueMs = enqueues.map((each) => each.ms / slow)
    return {
      jobs: calls.length - earlierCalls,
      share: sum(workMs.filter((each) => each > 0)) / (workers * LANES * (endedAt - beganAt)),
      cpuMs: (user + system) / 1_000,
      loop: performance.eventLoopUtilization(loop).utilization,
      enqueueMs: quantile(enqueueMs, 0.5),
      slowEnqueueMs: quantile(enqueueMs, 0.99),
      failedEnqueues: enqueues.filter(({ hasFailed }) => hasFailed).length,
    }
  },
}

export type Verbs = typeof verbs

serve(verbs)
