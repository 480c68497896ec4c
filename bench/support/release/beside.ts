/**
 * Today's build beside that of an earlier commit, on each store.
 *
 * Each contender has a process of its own. Otherwise a promise hook or an async context of one build would slow down the other too.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { buildRelease, ROOT } from '../../../test/support/releases/live/build-release.js'
import { type PostgresServer, startPostgres } from '../../../test/support/servers/postgres/server.js'
import { Server as EtcdServer } from '../etcd/server.js'
import { type Server, timedWith } from '../redis/server.js'
import type { Contender, Sample, Scenario } from '../scenario.js'
import { MANY_ROUNDS, ROUNDS, scaled } from '../trial.js'
import type { Job } from './child.js'

export type Store = Job['store']

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-release-')))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))

/** With the loader of TypeScript, each process would take a second longer to start. */
const CHILD = join(folder, 'child.mjs')
buildSync({
  entryPoints: [join(ROOT, 'bench/support/release/child.ts')],
  outfile: CHILD,
  bundle: true,
  // The loads must share RxJS with the build. The folder gets its node_modules with the earlier commit.
  external: ['rxjs'],
  format: 'esm',
  platform: 'node',
})

let stores = 0
/** These servers start at their first use, and end with this process. */
let etcd: EtcdServer | undefined
let postgres: PostgresServer | undefined

const BACKEND_ARGS: Record<Store, (redis: Server | undefined) => Promise<unknown[]>> = {
  memory: async () => [],
  sqlite: async () => [join(folder, `bench-${++stores}.db`), { durability: 'normal' }],
  redis: async (redis) => [redis?.address],
  async postgres() {
    postgres ??= await startPostgres({ settings: { synchronous_commit: 'off' } })
    return [postgres.url, { schema: `bench_${++stores}` }]
  },
  async etcd() {
    etcd ??= await EtcdServer.start()
    return [{ hosts: etcd.url }]
  },
}

/** Only a job on Redis needs the `server`. */
export function contender(server: Server | undefined, name: string, job: Omit<Job, 'backendArgs'>): Contender {
  let child: ChildProcess
  let exited: Promise<unknown>
  async function answerTo(request?: 'prepare' | 'run'): Promise<Sample> {
    if (request) child.send(request)
    const failure = exited.then(() => Promise.reject(new Error(`the process of ${name} has ended`)))
    return (await Promise.race([once(child, 'message'), failure]))[0]
  }
  return {
    name,
    async setUp() {
      const backendArgs = await BACKEND_ARGS[job.store](server)
      child = fork(CHILD, [JSON.stringify({ ...job, backendArgs })], { execArgv: [] })
      exited = once(child, 'exit')
      await answerTo()
    },
    async run() {
      await answerTo('prepare')
      if (job.store !== 'redis' || !server) return answerTo('run')
      let own: Sample | undefined
      const withServer = await timedWith(server, job.count, async () => (own = await answerTo('run')))
      return { ...withServer, ...own }
    },
    async tearDown() {
      child?.kill()
      await exited
    },
  }
}

/** Returns the `root` for the jobs of that commit. Call it once in a bench. */
export function buildCommit(commit: string): string {
  buildRelease(commit, folder)
  return folder
}

type Beside = (store: Store, lanes: number, operations: number, load?: Job['load']) => Scenario

/** Builds the commit, and returns a function that makes scenarios. Call it once in a bench. */
export function besideCommit(commit: string, server: Server): Beside {
  const root = buildCommit(commit)
  return (store, lanes, operations, load = 'draining') => {
    const job = { store, load, lanes, count: scaled(operations) }
    return {
      title: `beside ${commit}: ${store}, ${load}, ${job.count} operations, n = ${lanes}`,
      baseline: commit,
      rounds: store === 'redis' && load === 'draining' ? MANY_ROUNDS : ROUNDS,
      staysWarm: true,
      contenders: [
        contender(server, 'today', { ...job, root: ROOT }),
        contender(server, commit, { ...job, root }),
        contender(server, 'today again', { ...job, root: ROOT }),
      ],
    }
  }
}
