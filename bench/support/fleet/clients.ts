/** The producer and the workers of each library. Each has its own connections, as a process would. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Backend, Queue } from 'millrace'
import { PAYLOAD, type Payload } from '../messages.ts'
import { numbers } from '../numbers.ts'
import { importPeer } from '../peers.ts'
import { graphileUtils, startBoss, startGraphile } from '../postgres/peers.ts'
import { importFrom } from '../release/last.ts'
import { type Entrant, LANES, LOADS, type Load } from './loads.ts'

export type JobOptions = Readonly<{ id?: string; key?: string; delayMs?: number }>

/** Calls `reportProgress` if the load asks for that. Rejects if the attempt fails. */
export type Handler = (reportProgress?: () => unknown) => Promise<void>

export interface Producer {
  add(job: JobOptions): Promise<unknown>
  addAll(jobs: readonly JobOptions[]): Promise<unknown>
}

/** The producer comes first, and makes the queue. All clients end with this process. */
export interface Library {
  startProducer(url: string): Promise<Producer>
  startWorker(url: string, handle: Handler): Promise<unknown>
}

const FIRST_RETRY_MS = 1_000
/** The shortest polling interval of pg-boss. */
const BOSS_POLL_MS = 500

/** Uses `runWorker` with a `timeoutMs`, as the README recommends. */
async function millrace(root: string, { store, load, slow }: Entrant, name: string): Promise<Library> {
  const { perKey, rate, isTracked = false, prefetch = 0 }: Load = LOADS[load]
  const build = await importFrom<typeof import('millrace')>(root, '.')
  const factories = await importFrom<Record<string, (url: string) => Backend>>(root, `sources/${store}`)
  const connect = factories[`${store}Backend`] ?? assert.fail(`there is no ${store}Backend`)
  const settings = { ...(perKey && { perKey }), ...(rate && { rate: { ...rate, perMs: 1_000 * slow } }) }
  async function open(url: string): Promise<Queue<Payload>> {
    const queue = new build.Queue<Payload>(name, { backend: connect(url), ...settings })
    await queue.size()
    return queue
  }
  return {
    async startProducer(url) {
      const queue = await open(url)
      return {
        add: (job) => queue.enqueue(PAYLOAD, job),
        addAll: (jobs) => queue.enqueueAll(jobs.map((job) => ({ payload: PAYLOAD, ...job }))),
      }
    },
    async startWorker(url, handle) {
      const queue = await open(url)
      void queue.runWorker((job) => handle(() => job.progress(50)).then(() => 'a receipt'), {
        concurrency: LANES,
        prefetch,
        storeResult: isTracked,
        timeoutMs: 30_000 * slow,
        retry: { baseMs: FIRST_RETRY_MS * slow },
        handleSignals: false,
        onFailure() {},
      })
    },
  }
}

interface Bullmq {
  Queue: new (name: string, options: object) => Record<'add' | 'addBulk', (...values: unknown[]) => Promise<unknown>>
  Worker: new (name: string, handle: () => Promise<void>, options: object) => { waitUntilReady(): Promise<unknown> }
}

/** Deletes its finished jobs, which by default it keeps for ever. */
async function bullmq({ slow }: Entrant, name: string): Promise<Library> {
  const { Queue, Worker } = (await importPeer<Bullmq>('bullmq')) ?? assert.fail('the bench needs bullmq')
  const connectionTo = (url: string): object => ({ host: new URL(url).hostname, port: Number(new URL(url).port) })
  const backoff = { type: 'exponential', delay: FIRST_RETRY_MS * slow }
  return {
    async startProducer(url) {
      const defaultJobOptions = { removeOnComplete: true, attempts: 25, backoff }
      const queue = new Queue(name, { connection: connectionTo(url), defaultJobOptions })
      return {
        add: ({ delayMs }) => queue.add('job', PAYLOAD, { delay: delayMs }),
        addAll: (jobs) =>
          queue.addBulk(jobs.map(({ delayMs }) => ({ name: 'job', data: PAYLOAD, opts: { delay: delayMs } }))),
      }
    },
    startWorker: (url, handle) =>
      new Worker(name, () => handle(), { connection: connectionTo(url), concurrency: LANES }).waitUntilReady(),
  }
}

/** Each lane fetches and completes its own job. So no job waits for the slowest of a batch, or for a poll. */
function pgBoss(name: string): Library {
  return {
    async startProducer(url) {
      const boss = await startBoss(url)
      await boss.createQueue(name)
      return {
        add: () => boss.send(name, PAYLOAD),
        addAll: (jobs) => boss.insert(name, new Array<object>(jobs.length).fill({ data: PAYLOAD })),
      }
    },
    async startWorker(url, handle) {
      const boss = await startBoss(url)
      async function runLane(): Promise<never> {
        for (;;) {
          const [job] = await boss.fetch(name, {})
          if (job) await handle().then(() => boss.complete(name, [job.id]))
          else await sleep(BOSS_POLL_MS)
        }
      }
      for (const _ of numbers(LANES)) void runLane()
    },
  }
}

/** Has no batches, because those claim jobs ahead, as a `prefetch` does. */
const graphile: Library = {
  async startProducer(url) {
    const utils = await graphileUtils(url)
    await utils.migrate()
    return {
      add: () => utils.addJob('job', PAYLOAD),
      addAll: (jobs) => utils.addJobs(jobs.map(() => ({ identifier: 'job', payload: PAYLOAD }))),
    }
  },
  startWorker: (url, handle) => startGraphile(url, { concurrency: LANES, hasBatches: false }, () => handle()),
}

export async function libraryOf(entrant: Entrant, queue: string): Promise<Library> {
  if (entrant.root) return millrace(entrant.root, entrant, queue)
  if (entrant.name === 'BullMQ') return bullmq(entrant, queue)
  return entrant.name === 'pg-boss' ? pgBoss(queue) : graphile
}
