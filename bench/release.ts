// The processor time of a message beside that of an earlier release, with 5,000 lanes beside 500, and the heap.
import { ROOT } from '../test/releases/live/build-release.js'
import { MESSAGES_THROUGH_ONE_SOURCE } from './heap-growth.js'
import { Server } from './redis/server.js'
import { besideCommit, contender, draining, enqueueing, type Store } from './release/beside.js'
import { runBench } from './runner.js'
import type { Scenario } from './scenario.js'
import { chosen, ROUNDS, scaled } from './trial.js'

const RELEASE = '57a0385'

const server = await Server.start()
const besideRelease = besideCommit(RELEASE, server)

function withManyLanes(store: Store): Scenario {
  const count = scaled(50_000)
  return {
    title: `many lanes: ${store}, ${count} messages`,
    baseline: '500 lanes',
    rounds: 3,
    contenders: [5_000, 500].map((lanes) => contender(server, `${lanes} lanes`, ROOT, store, draining(lanes), count)),
  }
}

await runBench({
  title: `today beside ${RELEASE}: a full queue, a no-op async handler`,
  payload: '200 bytes of JSON; a number for the heap',
  durability: "none; SQLite with 'normal'; etcd on disk",
  packages: ['millrace', 'better-sqlite3', 'ioredis', 'rxjs'],
  notes: [
    'Goals for the CPU per operation: at most 0.6 of the release in memory, and 1 on SQLite and Redis',
    'With 5000 lanes at most 1 of that with 500. The CPU is that of this process; the Redis server has a column of its own',
  ],
  rounds: ROUNDS,
  scenarios: chosen([
    ...[1, 10, 100].map((lanes) => besideRelease('memory', lanes, 60_000)),
    ...(['sqlite', 'redis'] as const).flatMap((store) => [
      besideRelease(store, 1, 3_000),
      besideRelease(store, 10, 10_000),
      besideRelease(store, 100, 15_000),
    ]),
    { ...besideRelease('etcd', 100, 3_000), rounds: 11 },
    besideRelease('redis', 1, 5_000, enqueueing),
    besideRelease('redis', 100, 20_000, enqueueing),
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
// This also ends the etcd server.
process.exit()
