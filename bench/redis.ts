/** Calls of the Redis backend, beside other queues on Redis and a script by hand. */
import { installPeers, installServers } from './peers.js'
import { abortScenarios } from './redis/aborts.js'
import { blmove } from './redis/blmove.js'
import { byHandFused } from './redis/by-hand.js'
import { depthScenarios } from './redis/depth.js'
import { idleScenarios } from './redis/idle.js'
import { memoryScenarios } from './redis/memory.js'
import { processScenarios } from './redis/processes.js'
import { products } from './redis/products.js'
import { Server } from './redis/server.js'
import { bareScenarios, claimScenarios, enqueueScenarios } from './redis/throughput.js'
import { runBench } from './runner.js'
import { chosen, ROUNDS } from './trial.js'

// An interrupted bench stops its server too.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
installPeers()
installServers()
const all = await products()
// Where waiting is measured, a contender that polls makes no sense.
const waiting = [...all.filter((product) => product !== byHandFused), blmove]
const server = await Server.start()
const scenarios = [
  ...enqueueScenarios(
    server,
    all.filter((product) => product !== byHandFused),
  ),
  ...claimScenarios(server, all),
  ...bareScenarios(server, all),
  ...processScenarios(server, all),
  ...abortScenarios(server, waiting),
  ...idleScenarios(server, waiting),
  ...memoryScenarios(server, all),
  ...depthScenarios(server, all),
]

await runBench({
  title: 'Redis: enqueue, claim, settle, leases on',
  payload: '200 bytes of JSON',
  durability: 'none: redis-server without snapshots and without a log, on this host',
  packages: ['millrace', 'rxjs', 'ioredis', 'bullmq', 'bee-queue'],
  notes: [
    `redis-server ${await server.version()}, one for all, emptied before each run.`,
    'BullMQ removes jobs when they are finished; bee-queue too, and sends no events. Both keep their other defaults.',
    'By hand: one script, no ids, priorities, delays or outcomes; it waits for all of a claim before the next.',
  ],
  rounds: ROUNDS,
  scenarios: chosen(scenarios),
})
await server.stop()
// A peer may leave timers behind that would keep the process alive.
process.exit()
