/**
 * The recommended path with 1,000 keys and empty handlers: what `prefetch` gains, and what ordered keys and ageing cost.
 *
 * Words choose the scenarios: `keys prefetch redis`, `keys ordered` or `keys ageing`.
 */
import { ROOT } from '../test/support/releases/live/build-release.js'
import { installPeers, installServers } from './support/peers.js'
import type { Tuning } from './support/recommended/entrants.js'
import { contender, type Load } from './support/recommended/fleet.js'
import { STORES } from './support/recommended/stores.js'
import { runBench } from './support/runner.js'
import type { Contender, Scenario } from './support/scenario.js'
import { chosen } from './support/trial.js'

const LANES = 10
/** The messages that a worker with `prefetch` holds. */
const HELD = 64

installPeers()
installServers()
const servers = {
  memory: await STORES.memory(),
  sqlite: await STORES.sqlite(),
  redis: await STORES.redis(),
  postgres: await STORES.postgres(),
  etcd: await STORES.etcd(),
}
type Store = keyof typeof servers

function loadOf(lanes: number): Load {
  return { keys: 1_000, lanes, ms: 0, workers: 1 }
}

function millrace(name: string, store: Store, lanes: number, tuning?: Tuning): Contender {
  return contender({ name, store, millrace: { root: ROOT, isPlain: false, ...tuning } }, servers[store], loadOf(lanes))
}

function prefetchBeside(peer: string, store: Store, ratio: number): Scenario {
  const peerWith = (lanes: number): Contender => contender({ name: peer, store }, servers[store], loadOf(lanes))
  return {
    title: `prefetch: ${store}, ${LANES} lanes`,
    baseline: peer,
    // On a slow machine, the compiler is still at work in the first two or three rounds.
    rounds: 9,
    goal: { contender: 'with prefetch', ratio },
    contenders: [
      millrace('recommended', store, LANES),
      millrace('with prefetch', store, LANES, { prefetch: HELD - LANES }),
      peerWith(LANES),
      { ...peerWith(HELD), name: `${peer}, ${HELD} lanes` },
    ],
  }
}

function orderedKeys(lanes: number): Scenario {
  return {
    title: `ordered keys: postgres, ${lanes} lanes`,
    baseline: 'perKey: {}',
    contenders: [
      millrace('perKey: {}', 'postgres', lanes),
      millrace('perKey: { concurrency: 1 }', 'postgres', lanes, { perKey: { concurrency: 1 } }),
    ],
  }
}

function ageingOn(store: Store): Scenario {
  return {
    title: `ageing: ${store}, ${LANES} lanes, three priorities`,
    baseline: 'perKey alone',
    rounds: 5,
    goal: { contender: 'with ageing', ratio: 0.8 },
    contenders: [
      millrace('perKey alone', store, LANES, { priorities: 3 }),
      millrace('with ageing', store, LANES, { priorities: 3, ageing: { stepMs: 1_000 } }),
    ],
  }
}

await runBench({
  title: 'runWorker with 1,000 keys and empty handlers, on a backlog',
  payload: '200 bytes of JSON',
  durability: 'SQLite, PostgreSQL and etcd wait for the disk, and Redis has no persistence',
  packages: ['millrace', 'bullmq', 'pg-boss'],
  notes: [
    `With prefetch, Millrace holds ${HELD} messages. So each other library also runs with ${HELD} lanes.`,
    'pg-boss bounds the jobs of a key, and BullMQ gets no keys. Neither gives the keys fair turns.',
    'Goal for the server CPU of ordered keys: at most 1.2 times that of perKey: {}',
  ],
  rounds: 3,
  scenarios: chosen([
    prefetchBeside('BullMQ', 'redis', 1.4),
    prefetchBeside('pg-boss with groups', 'postgres', 1),
    ...[LANES, HELD].map(orderedKeys),
    ...(Object.keys(servers) as Store[]).map(ageingOn),
  ]),
})
// This also ends the servers.
process.exit()
