/** One service with twenty queues, written with each library. All keep their defaults, unless a comment says otherwise. */
import assert from 'node:assert/strict'
import type { Backend } from 'millrace'
import { PAYLOAD } from '../messages.js'
import { importPeer } from '../peers.js'
import { importFrom } from '../release/last.js'
import { numbers } from '../workflows/flows.js'
import type { StoreName } from './meters.js'

export const QUEUES = numbers(20).map((number) => `queue_${number}`)
export const LANES = 4

export type Enqueue = (queue: string) => Promise<unknown>

/** The producer and each worker have their own connections, as processes would. They end with this process. */
export interface Service {
  startProducer(url: string): Promise<Enqueue>
  /** The worker reads all queues. */
  startWorker(url: string, handle: () => Promise<void>): Promise<void>
}

export interface Entrant {
  readonly name: string
  readonly store: StoreName
  /** `root` is the folder of a build. */
  readonly millrace?: { readonly root: string; readonly isMerged?: boolean; readonly publishReports?: boolean }
}

export function millraceEntrants(store: StoreName, root: string, suffix = ''): Entrant[] {
  return [
    { name: `Millrace${suffix}`, store, millrace: { root } },
    { name: `Millrace without reports${suffix}`, store, millrace: { root, publishReports: false } },
    { name: `Millrace with one merge${suffix}`, store, millrace: { root, isMerged: true } },
  ]
}

export function peerEntrants(store: StoreName): Entrant[] {
  return Object.keys(PEERS[store]).map((name) => ({ name, store }))
}

export async function serviceOf({ name, store, millrace }: Entrant): Promise<Service> {
  if (!millrace) return PEERS[store][name] ?? assert.fail(`there is no service with ${name}`)
  const { root, isMerged, publishReports = true } = millrace
  const { Queue, merge, mergeMap, pipe, runWorker } = await importFrom<typeof import('millrace')>(root, '.')
  const factories = await importFrom<Record<string, (target: string) => Backend>>(root, `sources/${store}`)
  const connect = factories[`${store}Backend`] ?? assert.fail(`there is no ${store}Backend`)
  async function openQueues(url: string): Promise<InstanceType<typeof Queue>[]> {
    const backend = connect(url)
    const queues = QUEUES.map((queue) => new Queue(queue, { backend }))
    for (const queue of queues) await queue.size()
    return queues
  }
  return {
    async startProducer(url) {
      const queues = await openQueues(url)
      return async (queue) => queues[QUEUES.indexOf(queue)]?.enqueue(PAYLOAD)
    },
    async startWorker(url, handle) {
      const sources = (await openQueues(url)).map((queue) => queue.source())
      for (const source of isMerged ? [merge(sources)] : sources)
        void runWorker(pipe(source, mergeMap(handle, LANES)), { handleSignals: false, publishReports })
    },
  }
}

async function load<T>(name: string): Promise<T> {
  return (await importPeer<T>(name)) ?? assert.fail(`the bench needs ${name}`)
}

interface Bullmq {
  Queue: new (name: string, options: object) => { add(name: string, data: object): Promise<unknown> }
  Worker: new (name: string, handle: () => Promise<void>, options: object) => { waitUntilReady(): Promise<unknown> }
}

function connectionTo(url: string): object {
  const { hostname, port } = new URL(url)
  return { host: hostname, port: Number(port) }
}

const bullmq: Service = {
  async startProducer(url) {
    const { Queue } = await load<Bullmq>('bullmq')
    // By default it keeps each finished job for ever.
    const options = { connection: connectionTo(url), defaultJobOptions: { removeOnComplete: true } }
    const queues = QUEUES.map((name) => new Queue(name, options))
    return async (queue) => queues[QUEUES.indexOf(queue)]?.add('job', PAYLOAD)
  },
  async startWorker(url, handle) {
    const { Worker } = await load<Bullmq>('bullmq')
    for (const name of QUEUES)
      await new Worker(name, handle, { connection: connectionTo(url), concurrency: LANES }).waitUntilReady()
  },
}

interface Boss {
  start(): Promise<Boss>
  createQueue(name: string): Promise<void>
  send(name: string, data: object): Promise<unknown>
  work(name: string, handle: () => Promise<void>): Promise<unknown>
}

async function startBoss(options: object): Promise<Boss> {
  const { PgBoss } = await load<Record<'PgBoss', new (options: object) => Boss>>('pg-boss')
  return new PgBoss(options).start()
}

/** Has one lane for each queue, because each further lane would poll too. */
const pgBoss: Service = {
  async startProducer(connectionString) {
    // The workers do the upkeep.
    const boss = await startBoss({ connectionString, supervise: false, schedule: false })
    for (const name of QUEUES) await boss.createQueue(name)
    return (queue) => boss.send(queue, PAYLOAD)
  },
  async startWorker(connectionString, handle) {
    const boss = await startBoss({ connectionString })
    for (const name of QUEUES) await boss.work(name, handle)
  },
}

interface Graphile extends Record<'Logger', new (factory: () => () => void) => object> {
  makeWorkerUtils(options: object): Promise<Record<'migrate' | 'addJob', (...values: unknown[]) => Promise<void>>>
  run(options: object): Promise<unknown>
}

/** Each queue is a task, and the tasks share the lanes, as the queues of a merge do. */
const graphileWorker: Service = {
  async startProducer(connectionString) {
    const { makeWorkerUtils, Logger } = await load<Graphile>('graphile-worker')
    const utils = await makeWorkerUtils({ connectionString, logger: new Logger(() => () => {}) })
    await utils.migrate()
    return (queue) => utils.addJob(queue, PAYLOAD)
  },
  async startWorker(connectionString, handle) {
    const { run, Logger } = await load<Graphile>('graphile-worker')
    const taskList = Object.fromEntries(QUEUES.map((name) => [name, handle]))
    const logger = new Logger(() => () => {})
    await run({ connectionString, taskList, concurrency: LANES, logger, noHandleSignals: true })
  },
}

const PEERS: Record<StoreName, Record<string, Service>> = {
  redis: { BullMQ: bullmq },
  postgres: { 'pg-boss': pgBoss, 'graphile-worker': graphileWorker },
  etcd: {},
}
