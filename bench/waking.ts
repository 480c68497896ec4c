// How soon a message wakes an idle worker, and what the message costs when thirty workers are idle.
// Words choose scenarios: `latency`, `fleet` or `beside` (the last release), and `redis`, `postgres`, `sqlite` or `etcd`.
import { installPeers, installServers } from './support/peers.ts'
import { runBench } from './support/runner.ts'
import { POLL_MS } from './support/sqlite/store.ts'
import { chosen } from './support/trial.ts'
import { besideScenario } from './support/waking/beside.ts'
import { WAYS, type Way } from './support/waking/builds.ts'
import { fleetScenario, latencyScenario } from './support/waking/scenarios.ts'
import { etcd, postgres, redis, sqlite } from './support/waking/stores.ts'

const withPeers = chosen([
  ...[redis, postgres, sqlite, etcd].map(latencyScenario),
  ...[redis, postgres].map(fleetScenario),
])
const ways = Object.keys(WAYS) as Way[]
const withRelease = chosen([redis, postgres, etcd].flatMap((store) => ways.map((way) => besideScenario(store, way))))

if (withPeers.length > 0) installPeers()
installServers()

await runBench({
  title: 'Waking idle workers',
  payload: '200 bytes of JSON',
  durability: 'no commit waits for a disk',
  packages: ['millrace', 'bullmq', 'bee-queue', 'graphile-worker', 'plainjob'],
  notes: [
    'Each contender has its own server. Its workers share a second process, and each has one lane and its own connections.',
    `plainjob polls every ${POLL_MS} ms; its default is 1 000. pg-boss is left out, because it polls too.`,
    'A proxy counts the calls of a fleet, with those of the producer. The processor time of a server comes from /proc of Linux.',
  ],
  rounds: 3,
  scenarios: [...withPeers, ...withRelease],
})
// A peer may leave timers behind that would keep the process alive.
process.exit()
