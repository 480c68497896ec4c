/** pg-boss and graphile-worker. Each interface has only the part of its package that the bench uses. */
import { requirePeer } from '../peers.ts'

export type Stop = () => Promise<unknown>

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

export async function startBoss(connectionString: string): Promise<Boss> {
  const { PgBoss } = await requirePeer<Record<'PgBoss', new (options: object) => Boss>>('pg-boss')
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
  let isStopped = false
  const running = (async () => {
    while (!isStopped) await workBatch()
  })()
  return () => {
    isStopped = true
    return running
  }
}

const silence = () => () => {}

export async function graphileUtils(connectionString: string): ReturnType<Graphile['makeWorkerUtils']> {
  const { makeWorkerUtils, Logger } = await requirePeer<Graphile>('graphile-worker')
  return makeWorkerUtils({ connectionString, logger: new Logger(silence) })
}

/** With batches, the worker claims one job more ahead than it has lanes. */
export async function startGraphile(
  connectionString: string,
  { concurrency, hasBatches }: { readonly concurrency: number; readonly hasBatches: boolean },
  job: () => Promise<void>,
): Promise<Stop> {
  const { run, Logger } = await requirePeer<Graphile>('graphile-worker')
  const batches = { localQueue: { size: concurrency + 1 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 }
  const options = { logger: new Logger(silence), noHandleSignals: true, preset: { worker: hasBatches ? batches : {} } }
  const runner = await run({ connectionString, concurrency, taskList: { job }, ...options })
  return () => runner.stop()
}
