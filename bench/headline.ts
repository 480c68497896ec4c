/**
 * The load of graphile-worker's own headline on PostgreSQL: 200,000 tiny jobs without keys.
 *
 * Four processes have 24 lanes each, and claim 500 jobs ahead. `--beside COMMIT` adds an earlier build.
 *
 * The server does more for Millrace, because an ack checks its claim, and stores an outcome that is deleted later. In the workers,
 * garbage collection costs most, because each job has its own lease and delivery.
 */
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.js'
import { installPeers, installServers } from './support/peers.js'
import type { Entrant } from './support/recommended/entrants.js'
import { Fleet, type Load } from './support/recommended/fleet.js'
import { STORES } from './support/recommended/stores.js'
import { buildInTemp } from './support/release/last.js'
import { runBench } from './support/runner.js'
import type { Contender } from './support/scenario.js'

const LOAD: Load = { messages: 200_000, workers: 4, lanes: 24, ms: 0, keys: 1 }
const AHEAD = 500
const PAYLOAD_BYTES = 20
/** A whole round would warm up for longer than the compiler needs. */
const WARM_UP_SHARE = 0.1
const PEER: Entrant = { name: 'graphile-worker with batches', store: 'postgres', localQueue: AHEAD }

const { beside } = parseArgs({ options: { beside: { type: 'string' } } }).values

installPeers()
installServers()
const store = await STORES.postgres()

function millrace(root: string, suffix = ''): Entrant[] {
  const tuning = { root, isKeyless: true, prefetch: AHEAD }
  return [
    { name: `runWorker${suffix}`, store: 'postgres', millrace: { ...tuning, isPlain: false } },
    { name: `plain work${suffix}`, store: 'postgres', millrace: { ...tuning, isPlain: true } },
  ]
}

function contender(entrant: Entrant): Contender {
  const fleet = new Fleet(entrant, store, PAYLOAD_BYTES)
  return {
    name: entrant.name,
    async setUp() {
      await fleet.start(LOAD.workers)
      await fleet.run(LOAD, WARM_UP_SHARE)
    },
    run: () => fleet.run(LOAD),
    tearDown: () => fleet.stop(),
  }
}

await runBench({
  title: 'The headline of graphile-worker',
  payload: `${PAYLOAD_BYTES} bytes of JSON`,
  durability: 'each commit waits for fsync',
  packages: ['millrace', 'pg', 'graphile-worker'],
  notes: [
    `Millrace has prefetch: ${AHEAD}. graphile-worker has a localQueue of ${AHEAD}, and both of its batch delays at 0.`,
    'The time leaves out the enqueues, and the start of the workers. Millrace stores an outcome of each job.',
  ],
  rounds: 3,
  scenarios: [
    {
      title: `${LOAD.messages} jobs, ${LOAD.workers} processes of ${LOAD.lanes} lanes`,
      baseline: PEER.name,
      goal: { contender: 'runWorker', ratio: 0.6 },
      isCold: true,
      contenders: [...millrace(ROOT), ...(beside ? millrace(buildInTemp(beside), ` of ${beside}`) : []), PEER].map(
        contender,
      ),
    },
  ],
})
// This also ends the server.
process.exit()
