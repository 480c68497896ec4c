/** Today's build beside that of an earlier commit, on each store. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Backend, Queue } from 'millrace'
import { buildRelease, ROOT } from '../../test/releases/live/build-release.js'
import { Server as EtcdServer } from '../etcd/server.js'
import { fill, PAYLOAD, type Payload } from '../messages.js'
import { type Server, timedWith } from '../redis/server.js'
import { type Contender, type Sample, type Scenario, timed } from '../scenario.js'
import { MANY_ROUNDS, ROUNDS, scaled } from '../trial.js'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-release-')))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))

/** Imports an entry point of the build in the folder `root`. */
function load<Module>(root: string, entry: string): Promise<Module> {
  return import(pathToFileURL(join(root, 'dist', entry, 'index.js')).href)
}

const ETCD_MAX_BATCH = 500

let queues = 0
/** Starts at its first use, and ends with this process. */
let etcd: EtcdServer | undefined

const STORES = {
  memory: async (root) => (await load<typeof import('millrace/memory')>(root, 'sources/memory')).memoryBackend(),
  sqlite: async (root, name) => {
    const { sqliteBackend } = await load<typeof import('millrace/sqlite')>(root, 'sources/sqlite')
    return sqliteBackend(join(folder, `${name}.db`), { durability: 'normal' })
  },
  redis: async (root, _, server) =>
    (await load<typeof import('millrace/redis')>(root, 'sources/redis')).redisBackend(server.address),
  etcd: async (root) => {
    etcd ??= await EtcdServer.start()
    return (await load<typeof import('millrace/etcd')>(root, 'sources/etcd')).etcdBackend({ hosts: etcd.url })
  },
} satisfies Record<string, (root: string, name: string, server: Server) => Promise<Backend>>

export type Store = keyof typeof STORES

type Millrace = typeof import('millrace')
type Measured = (work: () => Promise<unknown>) => Promise<Sample>

/** One round of `count` messages. */
type Round = (millrace: Millrace, queue: Queue<Payload>, count: number, measured: Measured) => Promise<Sample>

export function draining(lanes: number): Round {
  return async ({ drain, mergeMap, pipe }, queue, count, measured) => {
    await fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))), ETCD_MAX_BATCH)
    return measured(() => drain(pipe(queue.source(), mergeMap(work, lanes))))
  }
}

export function enqueueing(atOnce: number): Round {
  return async (_, queue, count, measured) => {
    await queue.purge()
    return measured(async () => {
      for (let left = count; left > 0; left -= atOnce)
        await Promise.all(Array.from({ length: Math.min(left, atOnce) }, () => queue.enqueue(PAYLOAD)))
    })
  }
}

/** The queue stays open between the rounds, because a new connection would measure the compiler. */
export function contender(
  server: Server,
  name: string,
  root: string,
  store: Store,
  round: Round,
  count: number,
): Contender {
  let millrace: Millrace
  let queue: Queue<Payload>
  return {
    name,
    async setUp() {
      queues += 1
      millrace = await load(root, '.')
      queue = new millrace.Queue(`bench-${queues}`, { backend: await STORES[store](root, `bench-${queues}`, server) })
    },
    run: () =>
      round(millrace, queue, count, (measured) => {
        globalThis.gc?.()
        return store === 'redis' ? timedWith(server, count, measured) : timed(count, measured)
      }),
    tearDown: async () => void (await queue.close()),
  }
}

async function work(): Promise<void> {}

/** Builds the commit, and returns a function that makes scenarios. Call it once in a bench. */
export function besideCommit(commit: string, server: Server) {
  buildRelease(commit, folder)
  return (store: Store, lanes: number, messages: number, roundOf = draining): Scenario => {
    const count = scaled(messages)
    return {
      title: `beside ${commit}: ${store}, ${roundOf.name} ${count} messages, n = ${lanes}`,
      baseline: commit,
      rounds: store === 'redis' && roundOf === draining ? MANY_ROUNDS : ROUNDS,
      contenders: [
        contender(server, 'today', ROOT, store, roundOf(lanes), count),
        contender(server, commit, folder, store, roundOf(lanes), count),
      ],
    }
  }
}
