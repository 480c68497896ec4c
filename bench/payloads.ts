/**
 * Enqueues and workers with payloads of 10 and 100 kB, beside other libraries.
 *
 * Words choose the scenarios: `payloads postgres: '100 kB'`. `--beside COMMIT` adds an earlier build, and
 * `--only PATTERN` keeps the contenders whose names match.
 *
 * Decoding and garbage collection take most of a worker's time. Millrace also checks each payload for numbers and strings that JSON
 * would change. PostgreSQL spends much of an enqueue on compression, so one scenario has lz4.
 */
import { parseArgs } from 'node:util'
import { installPeers, installServers } from './support/peers.ts'
import { entrantsOn } from './support/recommended/entrants.ts'
import { contender, type Load } from './support/recommended/fleet.ts'
import { STORES, type Store, type StoreName } from './support/recommended/stores.ts'
import { buildInTemp } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import type { Scenario } from './support/scenario.ts'
import { chosen } from './support/trial.ts'

const LOAD: Load = { keys: 50, lanes: 10, ms: 0, workers: 1 }

const { values: options, positionals: words } = parseArgs({
  options: {
    beside: { type: 'string' },
    only: { type: 'string', default: 'with keys|plain|BullMQ|pg-boss|batches|bare' },
  },
  allowPositionals: true,
})

installPeers()
installServers()
const builds = (options.beside?.split(',') ?? []).map((commit) => ({ commit, root: buildInTemp(commit) }))

/** The first other library is the baseline. */
function scenariosOn(name: StoreName, store: Store, title: string = name): Scenario[] {
  const entrants = entrantsOn(name, builds).filter((entrant) => entrant.name.match(options.only))
  const baseline = entrants.find(({ millrace }) => !millrace) ?? entrants[0]
  if (!baseline) return []
  return [10, 100].map((kilobytes) => ({
    title: `${title}: ${kilobytes} kB`,
    baseline: baseline.name,
    // On Redis the worker's code limits the rate, and the compiler is still at work in the first rounds.
    rounds: name === 'redis' ? 9 : 3,
    contenders: entrants.map((entrant) => contender(entrant, store, LOAD, 1_000 * kilobytes)),
  }))
}

const scenarios = [
  ...scenariosOn('redis', await STORES.redis()),
  ...scenariosOn('postgres', await STORES.postgres()),
  ...scenariosOn('postgres', await STORES.postgres({ default_toast_compression: 'lz4' }), 'postgres with lz4'),
  ...scenariosOn('sqlite', await STORES.sqlite()),
  ...scenariosOn('etcd', await STORES.etcd()),
]

await runBench({
  title: 'Large payloads: enqueues in batches of 1 MB, and a worker with ten empty lanes',
  payload: 'JSON with one text of random words, in ASCII',
  durability: 'SQLite, PostgreSQL and etcd wait for the disk, and Redis has no persistence',
  packages: ['millrace', 'bullmq', 'pg-boss', 'graphile-worker', 'plainjob', 'etcd3'],
  notes: [
    `The recommended path and pg-boss have ${LOAD.keys} keys. The bare loop is one transaction for each claim and ack.`,
    'pg-boss and plainjob keep finished jobs, and so pay for their deletion later.',
    'Goals: at 100 kB, at most 1.5 times the server CPU of pg-boss. At both sizes, a higher rate than BullMQ.',
  ],
  scenarios: chosen(scenarios, words),
})
// This also ends the servers.
process.exit()
