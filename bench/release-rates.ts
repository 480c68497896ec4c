/**
 * The rates of workers, pipelines and workflows beside the last release, in long rounds. Also 5,000 lanes beside 500, and the heap.
 *
 * Words choose the rows: `release-rates worker redis`, `release-rates pipeline`, or `release-rates memory closures --rounds 41`.
 */
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.js'
import { MESSAGES_THROUGH_ONE_SOURCE } from './support/heap-growth.js'
import { Server } from './support/redis/server.js'
import { besideCommit, contender, type Store } from './support/release/beside.js'
import type { Job } from './support/release/child.js'
import { LAST_RELEASE } from './support/release/last.js'
import { runBench } from './support/runner.js'
import type { Scenario } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'

const { values, positionals } = parseArgs({
  options: { commit: { type: 'string', default: LAST_RELEASE }, rounds: { type: 'string', default: '11' } },
  allowPositionals: true,
})
const rounds = Number(values.rounds)
if (!Number.isInteger(rounds) || rounds < 1)
  throw new Error(`--rounds must be a positive integer, not ${values.rounds}`)

/** The operations of a round. Short rounds keep the builds close in time, so a busy host slows down all. */
const COUNTS = {
  memory: { oneLane: 30_000, manyLanes: 40_000, closures: 2_500, messageSteps: 1_200 },
  sqlite: { oneLane: 1_500, manyLanes: 5_000, closures: 800, messageSteps: 500 },
  redis: { oneLane: 1_000, manyLanes: 8_000, closures: 800, messageSteps: 500 },
  postgres: { oneLane: 150, manyLanes: 2_000, closures: 320, messageSteps: 160 },
}

const server = await Server.start()
const beside = besideCommit(values.commit, server)

function row(subject: string, ...args: Parameters<typeof beside>): Scenario {
  const scenario = beside(...args)
  return { ...scenario, title: `${subject} ${scenario.title}`, rounds, goal: { contender: 'today', ratio: 0.95 } }
}

/** Two pipelines of today's build. The goal is that `load` takes at most `times` the time of `baseline`. */
function costOf(load: Job['load'], baseline: Job['load'], times: number, store: Store, operations: number): Scenario {
  const job = { root: ROOT, store, lanes: 10, count: scaled(operations) }
  return {
    title: `pipeline: ${store}, ${load} beside ${baseline}, ${job.count} operations`,
    baseline,
    rounds,
    staysWarm: true,
    goal: { contender: load, ratio: 1 / times },
    contenders: [load, baseline].map((each) => contender(server, each, { ...job, load: each })),
  }
}

function withManyLanes(store: Store): Scenario {
  const job = { root: ROOT, store, load: 'draining', count: scaled(50_000) } as const
  return {
    title: `many lanes: ${store}, ${job.count} messages`,
    baseline: '500 lanes',
    rounds: 3,
    contenders: [5_000, 500].map((lanes) => contender(server, `${lanes} lanes`, { ...job, lanes })),
  }
}

const scenarios: Scenario[] = [
  ...(['memory', 'sqlite', 'redis', 'postgres'] as const).flatMap((store) => [
    row('worker', store, 1, COUNTS[store].oneLane, 'working'),
    row('worker', store, 100, COUNTS[store].manyLanes, 'working'),
    row('workflow', store, 16, COUNTS[store].closures, 'closures'),
    row('workflow', store, 16, COUNTS[store].messageSteps, 'message steps'),
  ]),
  row('worker', 'memory', 10, 40_000, 'draining'),
  row('worker', 'redis', 10, 5_000, 'working'),
  row('worker', 'etcd', 100, 1_000, 'working'),
  ...(['keys in turn', 'random keys'] as const).flatMap((load) => [
    row('perKey', 'sqlite', 10, 3_000, load),
    row('perKey', 'redis', 10, 4_000, load),
  ]),
  costOf('keys in turn', 'keys without turns', 1 / 0.65, 'redis', 10_000),
  row('pipeline', 'memory', 10, 10_000, 'three stages'),
  row('pipeline', 'memory', 10, 30_000, 'three RxJS operators'),
  row('pipeline', 'memory', 10, 15_000, 'timeoutMs'),
  row('pipeline', 'memory', 10, 40_000, 'a split'),
  row('pipeline', 'memory', 10, 40_000, 'a resumable split'),
  costOf('a resumable split', 'a split', 1.25, 'memory', 40_000),
  costOf('a resumable split', 'a split', 1.25, 'redis', 40_000),
  costOf('a bulkhead', 'a stage', 1, 'memory', 15_000),
  ...(['ackWithin at once', 'ackWithin in turn'] as const).map((load) => ({
    ...row('transactions', 'postgres', 2, 5_000, load),
    rounds: 1,
    isCold: true,
  })),
  row('producer', 'sqlite', 1, 3_000, 'enqueueing'),
  row('producer', 'sqlite', 100, 10_000, 'enqueueing'),
  row('producer', 'redis', 1, 1_500, 'enqueueing'),
  row('producer', 'redis', 100, 10_000, 'enqueueing'),
  ...(['enqueueing keys', 'enqueueing under perKey'] as const).flatMap((load) => [
    row('keyed batch', 'redis', 100, 5_000, load),
    row('keyed message', 'redis', 1, 1_000, load),
  ]),
  ...(['memory', 'sqlite', 'redis'] as const).map(withManyLanes),
  {
    title: `heap: ${MESSAGES_THROUGH_ONE_SOURCE.name}`,
    baseline: MESSAGES_THROUGH_ONE_SOURCE.name,
    contenders: [MESSAGES_THROUGH_ONE_SOURCE],
    rounds: 1,
    isCold: true,
  },
]

await runBench({
  title: `today beside ${values.commit}: a full queue with a no-op async handler, and runs of ten steps`,
  payload: '200 bytes of JSON; a number for a step and for the heap',
  durability: "none; SQLite with 'normal'; etcd on disk",
  packages: ['millrace', 'better-sqlite3', 'ioredis', 'pg', 'rxjs'],
  notes: [
    '"today again" is a second process of the same build. Its difference from "today" is the noise of this run',
    'Goal for the CPU per operation with 5000 lanes: at most that with 500',
    'Goal for the server CPU of a keyed batch: at most 0.6 times that of 0.7.0 (--commit 45f73e93)',
    "The CPU is that of the contender's process; the Redis server has a column of its own",
  ],
  scenarios: chosen(scenarios, positionals),
})
await server.stop()
// This also ends the servers of etcd and PostgreSQL.
process.exit()
