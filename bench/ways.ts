/**
 * Each way to consume a queue, with jobs of 10 ms and Redis at a distance, beside BullMQ.
 *
 * A way is good if its lanes are busy. The rounds last one second and begin with the worker's first message, so a slow start counts.
 * Words choose scenarios: `'1 ms'`, `'2 ms'`, `'4 lanes'` or `'64 lanes'`.
 */
import { installPeers, installServers } from './support/peers.ts'
import { waysOn } from './support/recommended/entrants.ts'
import { contender } from './support/recommended/fleet.ts'
import { atDistance, STORES } from './support/recommended/stores.ts'
import { runBench } from './support/runner.ts'
import type { Scenario } from './support/scenario.ts'
import { chosen } from './support/trial.ts'

/** A second, as a share of a round of `recommended`. */
const SHARE = 2 / 3

installPeers()
installServers()
const redis = await STORES.redis()
const entrants = [...waysOn('redis'), { name: 'BullMQ', store: 'redis' } as const]

function scenarioOf(distanceMs: number, lanes: number): Scenario {
  const load = { keys: 1, lanes, ms: 10, workers: 1, isFromStart: true }
  return {
    title: `${distanceMs} ms away: ${lanes} lanes`,
    baseline: '`mergeMap`',
    contenders: entrants.map((entrant) => contender(entrant, atDistance(redis, distanceMs), load, 0, SHARE)),
  }
}

await runBench({
  title: 'the ways to consume, on a backlog',
  payload: '200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'rxjs', 'bullmq'],
  notes: ['A proxy delays each reply of Redis. Its timers add a fraction of a millisecond.'],
  rounds: 5,
  scenarios: chosen([scenarioOf(1, 4), scenarioOf(1, 64), scenarioOf(2, 64)]),
})
// This also ends the servers.
process.exit()
