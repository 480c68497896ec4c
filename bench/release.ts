// The processor time of a message beside that of an earlier release, with 5,000 lanes beside 500, and the heap.
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Backend, Queue } from 'millrace'
import { buildRelease, ROOT } from '../test/releases/live/build-release.js'
import { MESSAGES_THROUGH_ONE_SOURCE } from './heap-growth.js'
import { fill, type Payload } from './messages.js'
import { Server } from './redis/server.js'
import { runBench } from './runner.js'
import { type Contender, type Scenario, timed } from './scenario.js'
import { chosen, ROUNDS, scaled } from './trial.js'

const RELEASE = '57a0385'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-release-')))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
buildRelease(RELEASE, folder)
const server = await Server.start()

/** Imports an entry point of the build in the folder `root`. */
function load<Module>(root: string, entry: string): Promise<Module> {
  return import(pathToFileURL(join(root, 'dist', entry, 'index.js')).href)
}

let queues = 0

const STORES = {
  memory: async (root) => (await load<typeof import('millrace/memory')>(root, 'sources/memory')).memoryBackend(),
  sqlite: async (root, name) => {
    const { sqliteBackend } = await load<typeof import('millrace/sqlite')>(root, 'sources/sqlite')
    return sqliteBackend(join(folder, `${name}.db`), { durability: 'normal' })
  },
  redis: async (root) =>
    (await load<typeof import('millrace/redis')>(root, 'sources/redis')).redisBackend(server.address),
} satisfies Record<string, (root: string, name: string) => Promise<Backend>>

type Store = keyof typeof STORES

/** Drains a full queue. The queue stays open between the rounds, because a new connection would measure the compiler. */
function contender(name: string, root: string, store: Store, lanes: number, count: number): Contender {
  let millrace: typeof import('millrace')
  let queue: Queue<Payload>
  return {
    name,
    async setUp() {
      queues += 1
      millrace = await load(root, '.')
      queue = new millrace.Queue(`bench-${queues}`, { backend: await STORES[store](root, `bench-${queues}`) })
    },
    async run() {
      const { drain, mergeMap, pipe } = millrace
      await fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))))
      globalThis.gc?.()
      return timed(count, () => drain(pipe(queue.source(), mergeMap(work, lanes))))
    },
    tearDown: async () => void (await queue.close()),
  }
}

async function work(): Promise<void> {}

function besideRelease(store: Store, lanes: number, messages: number): Scenario {
  const count = scaled(messages)
  return {
    title: `beside the release: ${store}, ${count} messages, n = ${lanes}`,
    baseline: RELEASE,
    contenders: [contender('today', ROOT, store, lanes, count), contender(RELEASE, folder, store, lanes, count)],
  }
}

function withManyLanes(store: Store): Scenario {
  const count = scaled(50_000)
  return {
    title: `many lanes: ${store}, ${count} messages`,
    baseline: '500 lanes',
    rounds: 3,
    contenders: [5_000, 500].map((lanes) => contender(`${lanes} lanes`, ROOT, store, lanes, count)),
  }
}

await runBench({
  title: `today beside ${RELEASE}: a full queue, a no-op async handler`,
  payload: '200 bytes of JSON; a number for the heap',
  durability: "none; SQLite with 'normal'",
  packages: ['millrace', 'better-sqlite3', 'ioredis', 'rxjs'],
  notes: [
    'Goals for the CPU per operation: at most 0.6 of the release in memory, and 1 on SQLite and Redis',
    'With 5000 lanes at most 1 of that with 500. The CPU is that of this process, without the Redis server',
  ],
  rounds: ROUNDS,
  scenarios: chosen([
    ...[1, 10, 100].map((lanes) => besideRelease('memory', lanes, 60_000)),
    ...(['sqlite', 'redis'] as const).flatMap((store) => [
      besideRelease(store, 1, 3_000),
      besideRelease(store, 10, 10_000),
      besideRelease(store, 100, 15_000),
    ]),
    ...(['memory', 'sqlite', 'redis'] as const).map(withManyLanes),
    {
      title: `heap: ${MESSAGES_THROUGH_ONE_SOURCE.name}`,
      baseline: MESSAGES_THROUGH_ONE_SOURCE.name,
      contenders: [MESSAGES_THROUGH_ONE_SOURCE],
      rounds: 1,
      isCold: true,
    },
  ]),
})
await server.stop()
