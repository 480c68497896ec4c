/** pg-boss, graphile-worker and DBOS. Each interface has only the part of its package that the bench uses. */
import assert from 'node:assert/strict'
import type { PostgresServer } from '../../../test/support/servers/postgres/server.js'
import { importPeer } from '../peers.js'
import type { Dbos } from '../workflows/dbos.js'
import { inBatches, PAYLOAD, type Product, repeat, STEPS, type Stop } from './product.js'

interface Boss {
  start(): Promise<Boss>
  createQueue(name: string): Promise<void>
  insert(name: string, jobs: object[]): Promise<unknown>
  send(name: string, data: object): Promise<unknown>
  fetch(name: string, options: object): Promise<{ id: string }[]>
  complete(name: string, ids: string[]): Promise<unknown>
  fail(name: string, ids: string[]): Promise<unknown>
  stop(): Promise<void>
}

interface Graphile extends Record<'Logger', new (factory: () => () => void) => object> {
  makeWorkerUtils(
    options: object,
  ): Promise<Record<'migrate' | 'addJob' | 'addJobs' | 'release', (...values: unknown[]) => Promise<void>>>
  run(options: object): Promise<{ stop(): Promise<void> }>
}

async function load<T>(name: string): Promise<T> {
  return (await importPeer<T>(name)) ?? assert.fail(`the bench needs ${name}`)
}

/** Deletes the jobs that an earlier run has touched, and counts the others. */
async function countFresh(server: PostgresServer, table: string, isTouched: string): Promise<number> {
  const [row] = await server.query(`DELETE FROM ${table} WHERE ${isTouched}; SELECT count(*) FROM ${table}`)
  return Number(row?.['count'])
}

export async function startBoss(connectionString: string): Promise<Boss> {
  const { PgBoss } = await load<Record<'PgBoss', new (options: object) => Boss>>('pg-boss')
  return new PgBoss({ connectionString, supervise: false, schedule: false }).start()
}

/** Fetches a batch, handles its jobs in parallel, and completes them at once. It never waits for a polling interval. */
export function pgBossLoop(boss: Boss, fetchOptions: object, handle: () => Promise<void>): Stop {
  async function workBatch(): Promise<void> {
    const [done, failed]: [string[], string[]] = [[], []]
    const jobs = await boss.fetch('jobs', fetchOptions)
    await Promise.all(
      jobs.map(({ id }) =>
        handle().then(
          () => done.push(id),
          () => failed.push(id),
        ),
      ),
    )
    await Promise.all([done.length > 0 && boss.complete('jobs', done), failed.length > 0 && boss.fail('jobs', failed)])
  }
  return repeat(1, workBatch, async () => {})
}

export const pgBoss: Product = {
  schema: 'pgboss',
  async fill(server, depth) {
    const boss = await startBoss(server.url)
    await boss.createQueue('jobs')
    const missing = depth - (await countFresh(server, 'pgboss.job', `state <> 'created'`))
    await inBatches(missing, (batch) =>
      boss.insert(
        'jobs',
        batch.map(() => ({ data: PAYLOAD })),
      ),
    )
    await boss.stop()
  },
  async produce(url) {
    const boss = await startBoss(url)
    return { enqueue: () => boss.send('jobs', PAYLOAD), close: () => boss.stop() }
  },
  async work(url, batchSize, handle) {
    const boss = await startBoss(url)
    const stop = pgBossLoop(boss, { batchSize }, handle)
    return () => stop().then(() => boss.stop())
  },
}

const silence = () => () => {}

export async function graphileUtils(connectionString: string): ReturnType<Graphile['makeWorkerUtils']> {
  const { makeWorkerUtils, Logger } = await load<Graphile>('graphile-worker')
  return makeWorkerUtils({ connectionString, logger: new Logger(silence) })
}

export interface Batching {
  readonly hasBatches: boolean
  /** The jobs that a worker with batches claims ahead. Default: one more than its lanes. */
  readonly localQueue?: number | undefined
}

export function graphileWorker({ hasBatches, localQueue }: Batching): Product {
  return {
    schema: 'graphile_worker',
    async fill(server, depth) {
      const utils = await graphileUtils(server.url)
      await utils.migrate()
      const missing = depth - (await countFresh(server, 'graphile_worker._private_jobs', 'attempts > 0'))
      await inBatches(missing, (batch) => utils.addJobs(batch.map(() => ({ identifier: 'job', payload: PAYLOAD }))))
      await utils.release()
    },
    async produce(connectionString) {
      const utils = await graphileUtils(connectionString)
      return { enqueue: () => utils.addJob('job', PAYLOAD), close: () => utils.release() }
    },
    async work(connectionString, concurrency, job) {
      const { run, Logger } = await load<Graphile>('graphile-worker')
      const batches = {
        localQueue: { size: localQueue ?? concurrency + 1 },
        completeJobBatchDelay: 0,
        failJobBatchDelay: 0,
      }
      const options = {
        logger: new Logger(silence),
        noHandleSignals: true,
        preset: { worker: hasBatches ? batches : {} },
      }
      const runner = await run({ connectionString, concurrency, taskList: { job }, ...options })
      return () => runner.stop()
    },
  }
}

export const dbos: Product = {
  schema: 'dbos',
  async fill({ url }) {
    await (await dbos.work(url, 0, async () => {}))()
  },
  async work(systemDatabaseUrl, lanes, handle) {
    const { DBOS } = await load<Record<'DBOS', Dbos>>('@dbos-inc/dbos-sdk')
    // With one id for all processes, each would recover the open runs of the others at its start.
    DBOS.setConfig({ name: 'bench', systemDatabaseUrl, logLevel: 'error', executorID: String(process.pid) })
    async function work(): Promise<void> {
      for (const name of STEPS) await DBOS.runStep(handle, { name })
    }
    const run = DBOS.registerWorkflow(work, { name: 'flow' })
    await DBOS.launch()
    return repeat(lanes, run, () => DBOS.shutdown({ deregister: true }))
  },
}
