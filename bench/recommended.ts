/**
 * `runWorker` without and with keys on each store, beside plain `work` and other libraries.
 *
 * Each option takes a list: `recommended --stores redis,postgres --keys 1000 --lanes 10,64 --ms 0,10 --workers 1`.
 * `--beside COMMIT` adds an earlier build, and `--only PATTERN` keeps the contenders whose names match.
 * `--distance 1` delays each reply of a server by 1 ms.
 */
import { parseArgs } from 'node:util'
import { installPeers, installServers } from './support/peers.ts'
import { entrantsOn } from './support/recommended/entrants.ts'
import { contender, type Load } from './support/recommended/fleet.ts'
import { atDistance, STORES, type StoreName } from './support/recommended/stores.ts'
import { buildInTemp } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import type { Scenario } from './support/scenario.ts'
import { isTrial, ROUNDS } from './support/trial.ts'

/** A trial takes only the first value of the list. */
function listOption(...values: number[]): { type: 'string'; default: string } {
  return { type: 'string', default: String(isTrial ? values[0] : values) }
}

const { values: options } = parseArgs({
  options: {
    stores: { type: 'string', default: String(Object.keys(STORES)) },
    keys: listOption(1_000, 1, 100_000),
    lanes: listOption(10, 64),
    ms: listOption(0, 10),
    workers: listOption(1, 3),
    distance: { type: 'string' },
    beside: { type: 'string' },
    only: { type: 'string', default: '' },
  },
})

function numbersOf(option: Exclude<keyof Load, 'isFromStart'>, min: number): number[] {
  const numbers = options[option].split(',').map(Number)
  if (numbers.every((each) => Number.isInteger(each) && each >= min)) return numbers
  throw new RangeError(`--${option} must list integers of at least ${min}, not ${options[option]}`)
}

function storeNamed(name: string): StoreName {
  if (Object.hasOwn(STORES, name)) return name as StoreName
  throw new RangeError(`--stores must list some of ${Object.keys(STORES)}, not ${name}`)
}

function* loadsOn(store: StoreName): Generator<Load> {
  for (const workers of numbersOf('workers', 1).filter((count) => count === 1 || store !== 'memory'))
    for (const keys of numbersOf('keys', 1))
      for (const lanes of numbersOf('lanes', 1)) for (const ms of numbersOf('ms', 0)) yield { workers, keys, lanes, ms }
}

installPeers()
installServers()
const builds = (options.beside?.split(',') ?? []).map((commit) => ({ commit, root: buildInTemp(commit) }))
const scenarios: Scenario[] = []
for (const name of options.stores.split(',').map(storeNamed)) {
  const entrants = entrantsOn(name, builds).filter((entrant) => entrant.name.match(options.only))
  const nextDoor = await STORES[name]()
  const store = options.distance ? atDistance(nextDoor, Number(options.distance)) : nextDoor
  for (const load of loadsOn(name)) {
    // groupmq runs one job of a key at a time, so its lanes need as many keys.
    const fit = entrants.filter((entrant) => entrant.name !== 'groupmq' || load.keys >= load.lanes * load.workers)
    if (!fit[0]) continue
    scenarios.push({
      title: `${name}: ${load.keys} keys, ${load.lanes} lanes, handlers of ${load.ms} ms, ${load.workers} workers`,
      baseline: fit[0].name,
      contenders: fit.map((entrant) => contender(entrant, store, load)),
    })
  }
}

await runBench({
  title: 'runWorker with timeoutMs and the signal, on a backlog',
  payload: '200 bytes of JSON',
  durability: 'SQLite, PostgreSQL and etcd wait for the disk, and Redis has no persistence',
  packages: ['millrace', 'bullmq', 'groupmq', 'bee-queue', 'pg-boss', 'graphile-worker', 'plainjob'],
  notes: [
    'Each worker is a process, and has all the lanes. The servers run on loopback.',
    'Only runWorker with keys gives the keys fair turns. Releases before 0.11.0 have no perKey on etcd.',
    'groupmq runs one job of a key at a time, and pg-boss with groups bounds the jobs of a key. The other contenders get no keys.',
  ],
  rounds: ROUNDS,
  scenarios,
})
// This also ends the servers.
process.exit()
